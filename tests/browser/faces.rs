//! The book's faces: with the first page where they can be in time, else from the second one on.

use serde_json::json;

use crate::reader::{Reader, visit};

/// The face in which the browser has really set the page's heading.
async fn face(reader: &Reader) -> String {
    let ask = |command, wish| reader.devtools(command, wish);
    let root = ask("DOM.getDocument", json!({})).await;
    let wish = json!({ "nodeId": root["root"]["nodeId"], "selector": "main h1" });
    let heading = ask("DOM.querySelector", wish).await;
    ask("CSS.enable", json!({})).await;
    let used = ask("CSS.getPlatformFontsForNode", heading).await;
    let name = used["fonts"][0]["familyName"].as_str();
    name.unwrap_or_default().to_owned()
}

#[test]
fn a_face_that_was_not_there_for_the_first_page_is_used_on_the_next() {
    visit().may_complain().read(|reader| async move {
        let hold_back = |urls: &[&str]| reader.devtools("Network.setBlockedURLs", json!({ "urls": urls }));
        reader.devtools("Network.enable", json!({})).await;
        hold_back(&["*.woff2"]).await;
        reader.open("/about/").await;
        hold_back(&[]).await;
        assert!(!face(&reader).await.contains("Literata"));
        reader.click("header a[href='glossary/']").await;
        reader.until("the next page is there", "document.querySelector('.glossary-entry')").await;
        let is_loaded = "[...document.fonts].some(face => face.family.includes('Literata') && face.status === 'loaded')";
        reader.until("the face is read", is_loaded).await;
        reader.until_promised("no face is on its way", "document.fonts.ready.then(() => true)").await;
        reader.until_drawn().await;
        assert!(face(&reader).await.contains("Literata"));
    });
}
