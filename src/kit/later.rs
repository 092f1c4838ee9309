//! Where a view may be cut, so that taking it over is no long task (`kit::take_over`).

use std::cell::RefCell;
use std::iter::successors;
use std::rc::Rc;

use leptos::attr::Attribute;
use leptos::attr::any_attribute::AnyAttribute;
use leptos::prelude::*;
use leptos::tachys::hydration::Cursor;
use leptos::tachys::view::any_view::AnyViewState;
use leptos::tachys::view::{Position, PositionState};
use wasm_bindgen::JsCast;
use web_sys::Node;

use super::take_over::put_off;

/// The host writes a piece between two comments that say so.
const BEGIN: &str = "[";
const END: &str = "]";

/// Its children, as a piece that is taken over after what stands around it. It is not seen in the page, and makes no
/// difference to a view that the browser draws itself.
#[component]
pub fn Later(
    /// What can wait.
    children: Children,
) -> AnyView {
    let owner = Owner::current().unwrap_or_default();
    Piece { children, owner }.into_any()
}

/// A view that has not been made yet.
struct Piece {
    children: Children,
    /// Whose it is going to be.
    owner: Owner,
}

/// What has become of it in the page; nothing while it waits.
type Made = Rc<RefCell<Option<AnyViewState>>>;

impl Piece {
    fn view(self) -> AnyView {
        self.owner.with(|| untrack(self.children))
    }

    /// Makes the view, and attaches it to what follows a node: two pieces of work. It may be gone before either.
    fn come_back(self, to: Node, made: &Made) {
        let (wanted, owner) = (Rc::downgrade(made), self.owner.clone());
        put_off(move || {
            let Some(view) = wanted.upgrade().map(|_| self.view()) else {
                return;
            };
            put_off(move || {
                // A cursor can stand at any node, but is made of an element.
                let cursor = Cursor::new(to.unchecked_into());
                let position = PositionState::new(Position::NextChild);
                if let Some(made) = wanted.upgrade() {
                    made.replace(Some(
                        owner.with(|| view.hydrate::<true>(&cursor, &position)),
                    ));
                }
            });
        });
    }
}

impl Render for Piece {
    type State = Made;

    fn build(self) -> Made {
        Rc::new(RefCell::new(Some(self.view().build())))
    }

    fn rebuild(self, made: &mut Made) {
        if let Some(made) = made.borrow_mut().as_mut() {
            self.view().rebuild(made);
        }
    }
}

impl RenderHtml for Piece {
    type AsyncOutput = Self;
    type Owned = Self;

    const MIN_LENGTH: usize = 0;

    /// Notes the place, and goes on behind it.
    fn hydrate<const FROM_SERVER: bool>(self, cursor: &Cursor, position: &PositionState) -> Made {
        let (begin, made) = (
            Node::from(cursor.next_placeholder(position)),
            Made::default(),
        );
        if let Some(end) = end_of(&begin) {
            cursor.set(end);
        }
        self.come_back(begin, &made);
        made
    }

    fn to_html_with_buf(
        self,
        html: &mut String,
        position: &mut Position,
        escape: bool,
        marks: bool,
        more: Vec<AnyAttribute>,
    ) {
        html.extend(["<!--", BEGIN, "-->"]);
        *position = Position::NextChild;
        self.view()
            .to_html_with_buf(html, position, escape, marks, more);
        html.extend(["<!--", END, "-->"]);
        *position = Position::NextChild;
    }

    fn dry_resolve(&mut self) {}

    async fn resolve(self) -> Self {
        self
    }

    fn into_owned(self) -> Self {
        self
    }
}

impl AddAnyAttr for Piece {
    type Output<A: Attribute> = Self;

    fn add_any_attr<A: Attribute>(self, _: A) -> Self {
        self
    }
}

/// The comment with which the piece ends that begins here; others may stand in it.
fn end_of(begin: &Node) -> Option<Node> {
    let siblings = successors(Some(begin.clone()), Node::next_sibling);
    let mut comments = siblings.filter(|node| node.node_type() == Node::COMMENT_NODE);
    let mut depth = 0;
    comments.find(|comment| {
        match comment.node_value().as_deref() {
            Some(BEGIN) => depth += 1,
            Some(END) => depth -= 1,
            _ => {}
        }
        depth == 0
    })
}
