//! Clients and services, which handle a request by running an endpoint's steps.

use std::sync::Arc;

use hb_theory::hashing::splitmix;
use slotmap::Key;

use crate::{
    AuditedCompute, AuditedWork, Call, ComponentId, ComponentKind, Condition, Counter,
    Distribution, EdgeId, Endpoint, Error, Step,
    data::{Operation, Record, TableId},
    engine::{Builder, Component, Context, JobId, Reply, Request, Response},
    error::Field,
    limits,
};

/// A step with its names resolved.
#[derive(Debug)]
enum Instruction {
    Compute(Distribution),
    /// Calls that run in parallel.
    Call(Vec<ServiceCall>),
    Access(Access),
    StopUnless(Condition),
}

/// A call to another service.
#[derive(Debug)]
struct ServiceCall {
    edge: EdgeId,
    /// How many parallel copies to send.
    copies: u32,
    /// Whether it needs an idempotency key.
    idempotent: bool,
}

/// A step that reads, writes, publishes, undoes, or purges.
#[derive(Debug)]
struct Access {
    operation: Operation,
    edge: EdgeId,
    /// The table that it reaches, if any.
    table: Option<TableId>,
    /// How many consecutive keys it accesses in parallel.
    keys: u32,
    idempotent: bool,
}

impl Access {
    fn new(
        builder: &mut Builder,
        field: &Field,
        (id, endpoint): (ComponentId, usize),
        call: &Call,
        operation: Operation,
    ) -> Result<Self, Error> {
        use ComponentKind::{Broker, Cache, Database, Service};
        let callees: &[_] = match operation {
            Operation::Publish => &[Broker],
            Operation::Purge => &[Cache],
            Operation::Undo => &[Cache, Database, Service],
            _ => &[Cache, Database],
        };

        let edge = builder.connect(field, id, Some(endpoint), call, callees)?;
        if operation != Operation::Read {
            builder.cx.auditor.get_or_insert_default();
        }

        Ok(Self {
            operation,
            edge,
            table: builder.table(edge),
            keys: call.fan_out.unwrap_or(1),
            idempotent: call.idempotency_key,
        })
    }

    /// Moves the job's last read from this step's table into its frame, if another displaced it.
    fn recall_read(&self, cx: &mut Context, id: JobId) {
        // A read is only set aside when another takes its place, so the frame has one to swap.
        if let Some(reads) = cx.other_reads.get_mut(id)
            && let Some(displaced) = reads.iter_mut().find(|read| Some(read.table) == self.table)
            && let Some(current) = &mut cx.jobs[id].frame.read
        {
            std::mem::swap(current, displaced);
        }
    }

    /// Makes one call for each key.
    fn send(&self, cx: &mut Context, id: JobId) {
        self.recall_read(cx, id);
        let job = &mut cx.jobs[id];
        job.frame.pending_calls = self.keys;

        let is_reversed = job.request.operation == Operation::Undo && self.operation.is_write();
        let request = Request {
            operation: if is_reversed { Operation::Undo } else { self.operation },
            record: job.frame.read.filter(|_| self.keys == 1),
            // Batching messages doesn't make a fan-out any smaller.
            effort: if self.keys == 1 { job.request.effort } else { Request::FULL_EFFORT },
            ..keyed(job.request, id, self.idempotent)
        };

        for index in 0..self.keys.into() {
            let key = request.key.wrapping_add(index);
            cx.call(id, self.edge, Request { key, ..request.branch(self.edge, index) });
        }
    }

    /// Keeps a single key's result for the response, and for later writes to its table.
    fn receive(&self, cx: &mut Context, id: JobId, record: Record) {
        let job = &mut cx.jobs[id];
        let frame = &mut job.frame;
        if self.operation != Operation::Read {
            frame.written = frame.written.and(record.table);
        }

        // Only an earlier attempt's write is discounted, not one that this attempt has made.
        frame.response.record = Some(record);
        frame.response.is_own_write =
            !frame.written.may_include(record.table) && record.is_owned_by(&job.request);

        if self.operation != Operation::Read {
            if frame.read.is_some_and(|read| read.table == record.table) {
                frame.read = Some(record);
            }
            return;
        }

        // The frame has room for one read, so a read from another table is set aside.
        let displaced = frame.read.replace(record);
        if let Some(previous) = displaced
            && previous.table != record.table
            && let Some(entry) = cx.other_reads.entry(id)
        {
            let reads = entry.or_default();
            reads.retain(|read| read.table != record.table);
            reads.push(previous);
        }
    }
}

/// Gives a request the job's own idempotency key, if it needs one and has none.
fn keyed(request: Request, job: JobId, idempotent: bool) -> Request {
    let own_key = idempotent.then(|| splitmix::mix(job.data().as_ffi()));
    Request { idempotency_key: request.idempotency_key.or(own_key), ..request }
}

/// A request's progress through its steps.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Frame {
    next_step: usize,
    pending_calls: u32,
    /// What the request will return.
    pub response: Response,
    /// What the next write is based on.
    read: Option<Record>,
    written: WrittenTables,
}

/// The tables that one attempt has written. A set would make every job larger.
#[derive(Clone, Copy, Debug, Default)]
enum WrittenTables {
    #[default]
    None,
    One(TableId),
    Several,
}

impl WrittenTables {
    fn and(self, table: TableId) -> Self {
        match self {
            Self::None => Self::One(table),
            Self::One(written) if written == table => self,
            Self::One(_) | Self::Several => Self::Several,
        }
    }

    fn may_include(self, table: TableId) -> bool {
        match self {
            Self::None => false,
            Self::One(written) => written == table,
            Self::Several => true,
        }
    }
}

/// The instructions of each endpoint.
#[derive(Clone, Debug)]
pub(crate) struct Program(Arc<[Vec<Instruction>]>);

impl Program {
    /// Compiles a component's `endpoints`, or its `steps` if it has only one endpoint.
    ///
    /// # Errors
    ///
    /// Fails if it has both, or if a step is invalid.
    pub fn new(
        builder: &mut Builder,
        field: &Field,
        id: ComponentId,
        steps: &[Step],
        endpoints: &[Endpoint],
    ) -> Result<Self, Error> {
        if endpoints.is_empty() {
            return Ok(Self(Arc::new([compile(builder, field, id, 0, steps)?])));
        }

        field
            .key("steps")
            .ensure(steps.is_empty(), "use either `steps` or `endpoints`, not both")?;
        let endpoints = field.key("endpoints").items(endpoints).enumerate();
        endpoints
            .map(|(index, (field, endpoint))| compile(builder, &field, id, index, &endpoint.steps))
            .collect::<Result<_, _>>()
            .map(Self)
    }

    /// Continues a job if `condition` holds for its latest record, and otherwise ends it early.
    fn stop_unless(&mut self, cx: &mut Context, id: JobId, condition: Condition) {
        let job = &cx.jobs[id];
        let node = job.node;
        let response = job.frame.response;

        // A retry must not be stopped by what its own earlier attempt wrote.
        let value = response.record.map_or(0, |record| record.value);
        if condition.holds(value.saturating_sub(response.is_own_write.into())) {
            return self.serve(cx, id);
        }

        cx.count(node, Counter::Stopped);
        cx.respond(id, Ok(Response { stopped: true, ..response }));
    }
}

/// Sends every copy of some parallel calls.
fn call_services(cx: &mut Context, id: JobId, calls: &[ServiceCall]) {
    let job = &mut cx.jobs[id];
    job.frame.pending_calls = calls.iter().map(|call| call.copies).sum();

    // Other services take one request at a time, even from a batch.
    let request = Request { effort: Request::FULL_EFFORT, ..job.request };
    for &ServiceCall { edge, copies, idempotent } in calls {
        let request = keyed(request, id, idempotent);
        for index in 0..copies.into() {
            cx.call(id, edge, request.branch(edge, index));
        }
    }
}

/// Responds to a job that has run all of its steps, and audits its work.
fn finish(cx: &mut Context, id: JobId) {
    let job = &cx.jobs[id];
    let request = job.request;
    let response = job.frame.response;
    let service = job.node.component;
    let endpoint = job.endpoint;

    if cx.auditor.is_some() && request.operation != Operation::Undo && cx.is_awaited(id) {
        cx.audit(|auditor, at| {
            let best_effort = request.best_effort();
            let work = AuditedWork { service, endpoint, at, best_effort };
            auditor.update(request.id, |audit| audit.work.push(work));
        });
    }
    cx.respond(id, Ok(response));
}

/// Validates one endpoint's steps, and connects their calls.
fn compile(
    builder: &mut Builder,
    field: &Field,
    id: ComponentId,
    endpoint: usize,
    steps: &[Step],
) -> Result<Vec<Instruction>, Error> {
    let field = field.key("steps");
    field.at_most(steps.len(), limits::ITEMS, "steps")?;

    let connect = |builder: &mut Builder, field: Field, call: &Call| {
        let edge = builder.connect(&field, id, Some(endpoint), call, &[ComponentKind::Service])?;
        let copies = call.fan_out.unwrap_or(1);
        Ok::<_, Error>(ServiceCall { edge, copies, idempotent: call.idempotency_key })
    };

    let mut instructions = Vec::new();
    for (field, step) in field.items(steps) {
        let mut access = |key, call, operation| {
            Access::new(builder, &field.key(key), (id, endpoint), call, operation)
                .map(Instruction::Access)
        };
        instructions.push(match step {
            Step::Compute(time) => {
                time.validate(&field.key("compute"))?;
                Instruction::Compute(*time)
            }
            Step::Call(call) => Instruction::Call(vec![connect(builder, field.key("call"), call)?]),
            Step::Parallel(calls) => {
                let field = field.key("parallel");
                field.ensure(!calls.is_empty(), "add at least one call")?;
                let edges = field.items(calls).map(|(field, call)| connect(builder, field, call));
                Instruction::Call(edges.collect::<Result<_, _>>()?)
            }
            Step::Read(call) => access("read", call, Operation::Read)?,
            Step::Write(call) => access("write", call, Operation::Write)?,
            Step::ConditionalWrite(call) => {
                access("conditional-write", call, Operation::ConditionalWrite)?
            }
            Step::Increment(call) => access("increment", call, Operation::Increment)?,
            Step::Publish(call) => access("publish", call, Operation::Publish)?,
            Step::Undo(call) => access("undo", call, Operation::Undo)?,
            Step::Purge(call) => access("purge", call, Operation::Purge)?,
            Step::StopUnless(condition) => Instruction::StopUnless(*condition),
        });
    }
    Ok(instructions)
}

impl Component for Program {
    fn serve(&mut self, cx: &mut Context, id: JobId) {
        let Some(job) = cx.jobs.get_mut(id) else {
            return;
        };
        let instruction = self.0[job.endpoint].get(job.frame.next_step);
        job.frame.next_step += 1;

        let is_undoing = job.request.operation == Operation::Undo;
        match instruction {
            // An undo skips conditions, and doesn't publish again.
            Some(
                Instruction::StopUnless(_)
                | Instruction::Access(Access { operation: Operation::Publish, .. }),
            ) if is_undoing => self.serve(cx, id),
            Some(Instruction::Compute(time)) => cx.work(id, time),
            Some(Instruction::Call(calls)) => call_services(cx, id, calls),
            Some(Instruction::Access(access)) => access.send(cx, id),
            Some(&Instruction::StopUnless(condition)) => self.stop_unless(cx, id, condition),
            None => finish(cx, id),
        }
    }

    fn worked(&mut self, cx: &mut Context, id: JobId) {
        let now = cx.now();
        if let Some(auditor) = &mut cx.auditor
            && let Some(job) = cx.jobs.get(id)
            && let Instruction::Compute(time) = self.0[job.endpoint][job.frame.next_step - 1]
        {
            let best_effort = job.request.best_effort();
            let step = AuditedCompute { at: now, duration: time, best_effort };
            auditor.update(job.request.id, |audit| audit.computed.push(step));
        }
        self.serve(cx, id);
    }

    fn returned(&mut self, cx: &mut Context, id: JobId, reply: Reply) {
        let Some(job) = cx.jobs.get_mut(id) else {
            return;
        };
        let instruction = &self.0[job.endpoint][job.frame.next_step - 1];
        let Ok(response) = reply else {
            return cx.respond(id, reply);
        };

        job.frame.response.degraded |= response.degraded;
        job.frame.response.stopped |= response.stopped;
        if let Some(auditor) = &mut cx.auditor {
            auditor.lineages.extend(&mut job.frame.response.lineage, response.lineage);
        }

        job.frame.pending_calls -= 1;
        let finished = job.frame.pending_calls == 0;
        match (response.record, instruction) {
            (Some(record), Instruction::Access(access)) if access.keys == 1 => {
                access.receive(cx, id, record);
            }
            (Some(record), Instruction::Call(_)) => {
                job.frame.response.record = Some(record);
                job.frame.response.is_own_write = response.is_own_write;
            }
            _ => {}
        }

        if finished {
            self.serve(cx, id);
        }
    }

    fn clone_box(&self) -> Box<dyn Component> {
        Box::new(self.clone())
    }
}
