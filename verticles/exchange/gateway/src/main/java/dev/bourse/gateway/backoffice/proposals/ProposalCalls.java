package dev.bourse.gateway.backoffice.proposals;

import static dev.bourse.platform.api.ApiDocument.unlessEmpty;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Audit;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.Users;
import dev.bourse.gateway.backoffice.market.ProposalPreview;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.gateway.backoffice.store.ProposalStore.Proposal;
import dev.bourse.gateway.backoffice.store.ProposalStore.Status;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.RecordedTrades;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.json.TradeDocuments;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One operator proposes a call, and the approval of another one executes it. The audit log has three entries then: the
 * proposal, the approval, and the call itself in the proposer's name. Runs on the gateway's context.
 */
final class ProposalCalls {

    private final Calls calls;
    private final Users users;
    private final ExchangeService exchange;
    private final RecordedTrades trades;
    private final ProposalStore store;
    private final Clock clock;
    private final Map<Call, WorstCase> guarded;
    private final ProposalFacts facts;
    private final ProposalPreview preview;

    ProposalCalls(
            Calls calls,
            FeatureContext gateway,
            RecordedTrades trades,
            ProposalStore store,
            Map<Call, WorstCase> guarded,
            ProposalFacts facts) {
        users = gateway.users();
        exchange = gateway.exchange();
        clock = gateway.clock();
        preview = new ProposalPreview(exchange);
        this.calls = calls;
        this.trades = trades;
        this.store = store;
        this.guarded = guarded;
        this.facts = facts;
    }

    void addTo() {
        calls.putIndependent(Call.PROPOSE, this::propose)
                .putIndependent(Call.PROPOSALS, this::list)
                .putIndependent(Call.APPROVE_PROPOSAL, this::approve)
                .putIndependent(Call.REFUSE_PROPOSAL, this::refuse);
    }

    private Future<Reply> propose(Request request) {
        var fields = new Body.NewProposal(request.body());
        String method = fields.method().string();
        String path = fields.path().text();
        Fields body = fields.body().fields();
        Contract.Target target = calls.contract()
                .target(method, path)
                .filter(found ->
                        Call.of(found.operation()).filter(guarded::containsKey).isPresent())
                .orElseThrow(
                        () -> fields.path().invalid("the path of an endpoint that is subject to four-eyes approval"));
        // Otherwise a stolen API key could propose a new user or destination, which keys may not create.
        request.principal().authorize(Call.of(target.operation()).orElseThrow());
        boolean absent = body.equals(Fields.ABSENT);
        calls.contract().check(target.operation(), target.parameters(), absent ? null : body.asMap());
        String shown = absent ? "" : Audit.withoutSecrets(body.asMap()).encode();
        String proposer = request.principal().user();
        return facts(target, body, request)
                .map(now -> new Proposal(0, proposer, clock.millis(), method, path, shown, now, Status.OPEN, ""))
                .map(this::requireValidTerms)
                .compose(proposal -> store.add(proposal, absent ? "" : new JsonObject(body.asMap()).encode()))
                .compose(id -> id == 0 ? Future.failedFuture(Problem.of(ErrorCode.TOO_MANY_PROPOSALS)) : find(id))
                .map(added -> Reply.created(document(added)));
    }

    /** The facts of a call as JSON, empty if it has none. Fails if what it names does not exist. */
    private Future<String> facts(Contract.Target target, Fields body, Request caller) {
        Call call = Call.of(target.operation()).orElseThrow();
        Request request = new Request(caller.principal(), caller.address(), new Fields(target.parameters()), body);
        return facts.all(call, Objects.requireNonNull(guarded.get(call)), request)
                .map(now -> now.isEmpty() ? "" : now.encode());
    }

    /** The trade must exist, so that the second operator can see it. */
    private Future<?> requireTrade(Contract.Target target) {
        long execution = executionId(target);
        return execution == 0 ? Future.succeededFuture() : trades.find(execution);
    }

    /** The execution that a call names in its path, or 0. */
    private static long executionId(Contract.Target target) {
        Call call = Call.of(target.operation()).orElseThrow();
        return call == Call.CANCEL_TRADE || call == Call.CORRECT_TRADE
                ? new Parameters(new Fields(target.parameters())).execution().positive()
                : 0;
    }

    /**
     * Looks up the trades of open proposals, which may have been made at another gateway. Stops at the first failure.
     */
    private Future<List<Proposal>> withTrades(List<Proposal> proposals) {
        Future<?> found = Future.succeededFuture();
        for (Proposal proposal : proposals) {
            if (proposal.status() == Status.OPEN) {
                found = found.compose(earlier -> requireTrade(target(proposal)));
            }
        }
        return found.transform(ended -> Future.succeededFuture(proposals));
    }

    private Future<Reply> list(Request request) {
        Parameters parameters = request.parameters();
        boolean onlyOpen = parameters.show().textOr("open").equals("open");
        int limit = Pages.limit(parameters);
        return store.before(parameters.after().wholeOr(Long.MAX_VALUE), onlyOpen, limit)
                .compose(this::withTrades)
                .map(found -> {
                    List<Api.Proposal> documents =
                            found.stream().map(this::document).toList();
                    return Reply.ok(new Api.Proposals()
                            .proposals(documents)
                            .next(Pages.next(documents, limit, Api.Proposal::id)));
                });
    }

    private Future<Reply> approve(Request request) {
        long id = id(request);
        return find(id).compose(proposal -> {
                    checkApprover(proposal, request.principal().user());
                    return requireSameFacts(proposal, request)
                            .compose(same ->
                                    store.approve(id, request.principal().user()))
                            .compose(body -> body.isEmpty() ? closed(id) : execute(proposal, body.get(), request));
                })
                .compose(answer -> find(id).map(done -> Reply.ok(document(done).answer(answer.body()))));
    }

    /** Ends an open proposal whose facts have changed, because its call may now have an effect that nobody wanted. */
    private Future<Void> requireSameFacts(Proposal proposal, Request approval) {
        if (proposal.status() != Status.OPEN) {
            return Future.succeededFuture();
        }

        return facts(target(proposal), shownBody(proposal), approval)
                .compose(now -> now.equals(proposal.facts()) ? Future.succeededFuture() : expire(proposal, now));
    }

    private Future<Void> expire(Proposal proposal, String now) {
        String detail = "Proposal %d has expired, because its facts changed from %s to %s. Submit a new proposal"
                .formatted(proposal.id(), orNone(proposal.facts()), orNone(now));
        return store.close(proposal.id(), Status.EXPIRED, "")
                .compose(closed -> Future.failedFuture(
                        Problem.of(ErrorCode.PROPOSAL_CLOSED, detail).field("id")));
    }

    private static String orNone(String facts) {
        return facts.isEmpty() ? "none" : facts;
    }

    private void checkApprover(Proposal proposal, String approver) {
        if (proposal.proposer().equals(approver)) {
            throw Problem.of(ErrorCode.SECOND_OPERATOR_NEEDED, "Another operator must approve your proposal");
        }
        if (users.user(proposal.proposer())
                .filter(user -> user.role() == Role.OPERATOR && user.enabled())
                .isEmpty()) {
            throw Problem.of(
                    ErrorCode.SECOND_OPERATOR_NEEDED,
                    "The proposer " + proposal.proposer() + " is no longer an active operator. Submit a new proposal");
        }
    }

    private Future<Reply> execute(Proposal proposal, String body, Request approval) {
        Contract.Target target = target(proposal);
        Request request = new Request(
                Principal.ofProposal(proposal.proposer(), proposal.id()),
                approval.address(),
                new Fields(target.parameters()),
                body.isEmpty() ? Fields.ABSENT : new Fields(ExactJson.read(Buffer.buffer(body))));
        return calls.answerApproved(Call.of(target.operation()).orElseThrow(), request)
                .transform(result -> {
                    Future<Reply> same = result.succeeded()
                            ? Future.succeededFuture(result.result())
                            : Future.failedFuture(result.cause());
                    return result.failed() && !SecondOperator.changedNothing(result.cause())
                            ? same
                            : store.executed(proposal.id(), result.succeeded()).transform(stored -> same);
                });
    }

    private Future<Reply> refuse(Request request) {
        long id = id(request);
        return store.close(id, Status.REFUSED, request.principal().user())
                .compose(refused -> refused ? find(id).map(proposal -> Reply.ok(document(proposal))) : closed(id));
    }

    private Future<Reply> closed(long id) {
        return find(id).map(proposal -> {
            throw Problem.of(
                            ErrorCode.PROPOSAL_CLOSED,
                            "Proposal %d is %s. Only open proposals can be approved or rejected"
                                    .formatted(id, Fields.wireName(proposal.status())))
                    .field("id");
        });
    }

    private Future<Proposal> find(long id) {
        return store.find(id)
                .map(found -> found.orElseThrow(
                        () -> Problem.of(ErrorCode.UNKNOWN_PROPOSAL, "Proposal " + id + " does not exist")
                                .field("id")));
    }

    private static long id(Request request) {
        return request.parameters().id().positive();
    }

    private Contract.Target target(Proposal proposal) {
        return calls.contract().target(proposal.method(), proposal.path()).orElseThrow();
    }

    private Api.Proposal document(Proposal proposal) {
        Api.Proposal json = new Api.Proposal()
                .id(String.valueOf(proposal.id()))
                .status(proposal.status())
                .proposer(proposal.proposer())
                .creationTime(proposal.createdMillis() * 1_000)
                .expireTime((proposal.createdMillis() + ProposalStore.DAY.toMillis()) * 1_000)
                .call(target(proposal).operation())
                .method(proposal.method())
                .path(proposal.path());
        if (!proposal.shown().isEmpty()) {
            json.body(new JsonObject(proposal.shown()));
        }
        if (!proposal.facts().isEmpty()) {
            json.facts(new JsonObject(proposal.facts()));
        }
        Call call = Call.of(target(proposal).operation()).orElseThrow();
        json.worstCase(Objects.requireNonNull(guarded.get(call)).can());
        exchange.model()
                .transfers()
                .find(ProposalFacts.transferId(
                        call, new Parameters(new Fields(target(proposal).parameters()))))
                .ifPresent(transfer -> json.transfer(Documents.transfer(transfer)));
        trades.known(executionId(target(proposal)))
                .ifPresent(trade -> json.trade(TradeDocuments.trade(trade, exchange.model())));
        if (proposal.status() == Status.OPEN) {
            try {
                addPreview(proposal, json);
            } catch (Problem ignored) {
                // The terms have become invalid. The proposal is still listed, and its approval returns the error.
            }
        }
        return json.decider(unlessEmpty(proposal.decider()));
    }

    /** An approver must see the payout, so terms for which it cannot be computed are rejected when proposed. */
    private Proposal requireValidTerms(Proposal proposal) {
        addPreview(proposal, new Api.Proposal());
        return proposal;
    }

    private void addPreview(Proposal proposal, Api.Proposal json) {
        Contract.Target target = target(proposal);
        if (Call.of(target.operation()).orElseThrow() == Call.SCHEDULE_CORPORATE_ACTION) {
            preview.payout(shownBody(proposal)).ifPresent(json::payout);
        }
        trades.known(executionId(target))
                .map(trade -> preview.shortfalls(trade, shownBody(proposal)))
                .filter(shortfalls -> !shortfalls.isEmpty())
                .ifPresent(json::shortfalls);
    }

    private static Fields shownBody(Proposal proposal) {
        return proposal.shown().isEmpty() ? Fields.ABSENT : new Fields(ExactJson.read(Buffer.buffer(proposal.shown())));
    }
}
