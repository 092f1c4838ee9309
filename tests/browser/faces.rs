//! The book's faces: with the first page where they can be in time, else from the second one on.

use crate::reader::{Reader, visit};

/// The page says that it was answered after a third of a second.
const ON_A_SLOW_LINE: &str =
    "Object.defineProperty(PerformanceNavigationTiming.prototype, 'responseStart', {
    get() { return this.requestStart + 330; } });";

const AHEAD: &str = "document.querySelectorAll('link[rel=preload][as=font]').length";

/// The face in which the browser has really set the page's heading.
async fn face(reader: &Reader) -> String {
    let ask = |command, wish| reader.devtools(command, wish);
    let root = ask("DOM.getDocument", serde_json::json!({})).await;
    let wish = serde_json::json!({ "nodeId": root["root"]["nodeId"], "selector": "main h1" });
    let heading = ask("DOM.querySelector", wish).await;
    ask("CSS.enable", serde_json::json!({})).await;
    let used = ask("CSS.getPlatformFontsForNode", heading).await;
    let name = used["fonts"][0]["familyName"].as_str();
    name.unwrap_or_default().to_owned()
}

#[test]
fn on_a_slow_line_the_text_comes_first_and_the_next_page_has_the_faces() {
    visit().with_script(ON_A_SLOW_LINE).read(|reader| async move {
        reader.open("/about/").await;
        reader.expect("nothing waits for a face", &format!("{AHEAD} === 0")).await;
        reader.until("they are fetched", "document.documentElement.dataset.faces === 'fetched'").await;
        assert!(!face(&reader).await.contains("Literata"), "the text would have moved");
        reader.click("header a[href='glossary/']").await;
        let is_loaded = "[...document.fonts].some(face => face.family.includes('Literata') && face.status === 'loaded')";
        reader.until("the next page is there", "document.querySelector('.glossary-entry')").await;
        reader.until("the face is read", is_loaded).await;
        reader.until_promised("no face is on its way", "document.fonts.ready.then(() => true)").await;
        reader.until_drawn().await;
        assert!(face(&reader).await.contains("Literata"));
    });
}
