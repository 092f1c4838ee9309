//! A text, compressed, in letters that an address may hold: what the reader has done travels so from one
//! browser to another. The browser compresses (Compression Streams), so this weighs next to nothing.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as LETTERS;
use leptos::prelude::window;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use super::browser;

/// What stands before a parcel in the address.
pub const FRAGMENT: &str = "with=";

/// No parcel that this book makes is half as long. Unpacked, a text can be a thousand times as large, so one
/// that somebody else made may not be of any length.
const LONGEST: usize = 100_000;

/// The address of a page of the site with a text in it; none where the browser cannot compress.
pub async fn address_with(page: &str, text: &str) -> Option<String> {
    let packed = through("CompressionStream", text.as_bytes()).await?;
    let site = browser::site_address().unwrap_or_default();
    Some(format!("{site}{page}#{FRAGMENT}{}", LETTERS.encode(packed)))
}

/// The parcels in a text: links as they are pasted, with whatever stands between them.
#[must_use]
pub fn parcels_in(text: &str) -> Vec<&str> {
    let parts = text.split(FRAGMENT).skip(1);
    let is_letter = |one: char| one.is_ascii_alphanumeric() || one == '-' || one == '_';
    let letters = parts.map(|part| part.split(|one| !is_letter(one)).next());
    letters
        .flatten()
        .filter(|parcel| !parcel.is_empty())
        .collect()
}

/// The text in a parcel; none where the parcel is damaged, breaks off, or is longer than any of ours.
pub async fn open(parcel: &str) -> Option<String> {
    if parcel.len() > LONGEST {
        return None;
    }
    let bytes = through("DecompressionStream", &LETTERS.decode(parcel).ok()?).await?;
    String::from_utf8(bytes).ok()
}

/// Sends bytes through one of the browser's streams, by its name: older browsers have none.
async fn through(stream: &str, bytes: &[u8]) -> Option<Vec<u8>> {
    let make = js_sys::Reflect::get(&window(), &stream.into()).ok()?;
    let make: js_sys::Function = make.dyn_into().ok()?;
    let stream = js_sys::Reflect::construct(&make, &js_sys::Array::of1(&"deflate".into())).ok()?;
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes));
    let blob = web_sys::Blob::new_with_u8_array_sequence(&parts).ok()?;
    let stream = blob.stream().pipe_through(stream.unchecked_ref());
    let answer = web_sys::Response::new_with_opt_readable_stream(Some(&stream)).ok()?;
    let buffer: JsValue = JsFuture::from(answer.array_buffer().ok()?).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_are_found_in_whatever_was_pasted() {
        let mail =
            "Ada: https://a.org/group/#with=Zm9v\n> Ben wrote: <https://a.org/group/#with=Zg>, bye";
        assert_eq!(parcels_in(mail), ["Zm9v", "Zg"]);
        assert_eq!(parcels_in("https://a.org/group/#with="), [""; 0]);
        assert_eq!(parcels_in("hello"), [""; 0]);
    }
}
