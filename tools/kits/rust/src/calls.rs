//! Requests and replies on top of messages, which can be lost, late, or doubled.

use std::pin::Pin;
use std::task::{Context, Poll};

use crate::event::Event;
use crate::message::{CallId, Message, ONE_WAY, REQUEST, Reply, Transmission};
use crate::node::{self, Node};
use crate::sync::oneshot;
use crate::task::waits::Wait;

/// Returns the event for the adapter, or `None` for a reply or the second copy of a request.
pub(crate) fn receive(node: &Node, from: u64, mut data: Vec<u8>) -> Option<Event> {
    let mark = data.pop()?;
    if mark == ONE_WAY {
        return Some(Event::Message { from, data });
    }
    let id = CallId::remove(&mut data)?;
    let mut calls = node.calls.borrow_mut();
    if mark == REQUEST {
        let arrived = calls.arrived.entry([from, id.incarnation, id.number / 64]).or_default();
        let own_bit = 1 << (id.number % 64);
        let is_new = *arrived & own_bit == 0;
        *arrived |= own_bit;
        return is_new.then_some(Event::Call { from, data, reply: Reply { to: from, id } });
    }
    if id.incarnation == node.incarnation {
        let on_reply = calls.open.remove(&id.number)?;
        on_reply(data);
    }
    None
}

/// Sends a request to another [`AsyncServer`](crate::AsyncServer). Each start of that server gets
/// [`Event::Call`] at most once. The request leaves at once, so calls in a row form a pipeline.
///
/// If a message is lost, the call never ends. Use the timeout of your real transport, because a
/// shorter one hides what late replies do:
///
/// ```
/// use std::time::Duration;
/// use whitewater::{Message, call, task};
///
/// async fn ask(to: u64, request: Message) -> Option<Vec<u8>> {
///     task::timeout(Duration::from_secs(1), call(to, request)).await.ok()
/// }
/// ```
#[track_caller]
pub fn call(to: u64, mut request: Message) -> Call {
    let (sender, reply) = oneshot::channel_for(Wait::here("a reply"));
    node::with(|node| {
        node.require_async("use `call`; use `send`");
        let calls = &mut *node.calls.borrow_mut();
        calls.count += 1;
        let id = CallId { incarnation: node.incarnation, number: calls.count };
        calls.open.insert(id.number, Box::new(|data| drop(sender.send(data))));
        id.append(&mut request.data, REQUEST);
        request.transmit(to, Transmission::First);
        Call { number: id.number, reply }
    })
}

/// The future of [`call`], which yields the data of the reply.
#[derive(Debug)]
#[must_use = "if you want no reply, use `send`"]
pub struct Call {
    number: u64,
    reply: oneshot::Receiver<Vec<u8>>,
}

impl Future for Call {
    type Output = Vec<u8>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Vec<u8>> {
        Pin::new(&mut self.reply).poll(context).map(|reply| reply.expect("a call ends only once"))
    }
}

impl Drop for Call {
    fn drop(&mut self) {
        node::try_with(|node| node.calls.borrow_mut().open.remove(&self.number));
    }
}
