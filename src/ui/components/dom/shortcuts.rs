//! Keyboard shortcuts that work on any keyboard layout.

use web_sys::KeyboardEvent;

/// Returns the key that a shortcut should match.
///
/// It's `KeyboardEvent::key`, except on a layout that has no Latin letters or that needs Shift for
/// digits, where it's what the key has on a US keyboard.
#[must_use]
pub fn key(event: &KeyboardEvent) -> String {
    translate(event.key(), &event.code(), event.shift_key())
}

fn translate(key: String, code: &str, has_shift: bool) -> String {
    let is_character = key.chars().count() == 1;
    match (code.strip_prefix("Key"), code.strip_prefix("Digit")) {
        (Some(letter), _) if is_character && !key.is_ascii() => letter.to_ascii_lowercase(),
        (_, Some(digit)) if is_character && !has_shift => digit.to_owned(),
        _ if code == "Slash" && (key == "." || !key.is_ascii()) => "/".to_owned(),
        _ => key,
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn uses_the_position_only_where_the_layout_lacks_the_character() {
        for (layout, key, code, has_shift, expected) in [
            ("Russian", "я", "KeyZ", false, "z"),
            ("Russian", ".", "Slash", false, "/"),
            ("Greek", "Ζ", "KeyZ", true, "z"),
            ("French", "&", "Digit1", false, "1"),
            ("French", "1", "Digit1", true, "1"),
            ("French", "z", "KeyW", false, "z"),
            ("German", "/", "Digit7", true, "/"),
            ("Dvorak", ";", "KeyZ", false, ";"),
        ] {
            assert_eq!(super::translate(key.to_owned(), code, has_shift), expected, "{layout}");
        }
    }
}
