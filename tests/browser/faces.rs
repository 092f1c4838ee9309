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
fn a_face_that_was_too_late_for_the_first_page_is_used_on_the_next() {
    visit().read(|reader| async move {
        let delay = |milliseconds: u32| {
            let line = json!({ "offline": false, "latency": milliseconds, "downloadThroughput": -1, "uploadThroughput": -1 });
            reader.devtools("Network.emulateNetworkConditions", line)
        };
        reader.devtools("Network.enable", json!({})).await;
        delay(2_000).await;
        reader.open("/about/").await;
        delay(0).await;
        assert!(!face(&reader).await.contains("Literata"));
        reader.click("header a[href='glossary/']").await;
        let is_there = "document.querySelector('.glossary-entry')";
        reader.until("the next page is there", is_there).await;
        reader.until_drawn().await;
        assert!(face(&reader).await.contains("Literata"));
    });
}
