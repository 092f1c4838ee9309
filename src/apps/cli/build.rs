//! Rebuilds `lab` when the content that `built_in.rs` embeds changes.

fn main() {
    for folder in ["design-challenges", "exercises"] {
        println!("cargo::rerun-if-changed=../../../content/{folder}");
    }
}
