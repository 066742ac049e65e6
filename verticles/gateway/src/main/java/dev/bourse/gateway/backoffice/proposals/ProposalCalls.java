package dev.bourse.gateway.backoffice.proposals;

import static dev.bourse.platform.api.ApiDocument.unlessEmpty;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.gateway.backoffice.store.ProposalStore.Proposal;
import dev.bourse.gateway.backoffice.store.ProposalStore.Status;
import dev.bourse.gateway.call.Audit;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.RecordedTrades;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.identity.Users;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.json.TradeDocuments;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * One operator proposes a call, and the approval of another one executes it. The audit log has three entries then: the
 * proposal, the approval, and the call itself in the proposer's name. Runs on the gateway's context.
 */
final class ProposalCalls {
    private static final int MAX_PATH_LENGTH = 256;

    private final Calls calls;
    private final Users users;
    private final ExchangeService exchange;
    private final RecordedTrades trades;
    private final ProposalStore store;
    private final Clock clock;

    ProposalCalls(
            Calls calls,
            Users users,
            ExchangeService exchange,
            RecordedTrades trades,
            ProposalStore store,
            Clock clock) {
        this.trades = trades;
        this.calls = calls;
        this.users = users;
        this.exchange = exchange;
        this.store = store;
        this.clock = clock;
    }

    void addTo() {
        calls.putIndependent(Call.PROPOSE, this::propose)
                .putIndependent(Call.PROPOSALS, this::list)
                .putIndependent(Call.APPROVE_PROPOSAL, this::approve)
                .putIndependent(Call.REFUSE_PROPOSAL, this::refuse);
    }

    private Future<Reply> propose(Request request) {
        Fields fields = request.body();
        String method = fields.text("method", MAX_PATH_LENGTH);
        String path = fields.text("path", MAX_PATH_LENGTH);
        Fields body = fields.fields("body");
        Contract.Target target = calls.contract()
                .target(method, path)
                .filter(found ->
                        Call.of(found.operation()).filter(calls::isGuarded).isPresent())
                .orElseThrow(() -> fields.invalid("path", "the path of a call that can need a second operator"));
        // Otherwise a stolen API key could propose a new user or destination, which keys may not create.
        Call.of(target.operation()).orElseThrow().check(request.principal());
        boolean absent = body == Fields.ABSENT;
        calls.contract().check(target.operation(), target.parameters(), absent ? null : body.all());
        String shown = absent ? "" : Audit.withoutSecrets(body.all()).encode();
        Proposal proposal =
                new Proposal(0, request.principal().user(), clock.millis(), method, path, shown, Status.OPEN, "");
        return requireTransfer(target)
                .compose(known -> requireTrade(target))
                .compose(known -> store.add(proposal, absent ? "" : new JsonObject(body.all()).encode()))
                .compose(id -> id == 0 ? Future.failedFuture(Problem.of(ErrorCode.TOO_MANY_PROPOSALS)) : find(id))
                .map(added -> Reply.created(document(added)));
    }

    /** The transfer must exist, so that the second operator sees its account and amount. */
    private Future<?> requireTransfer(Contract.Target target) {
        long id = transferId(target);
        return id == 0
                ? Future.succeededFuture()
                : exchange.synchronise()
                        .map(current -> exchange.model().transfers().get(id));
    }

    /** The transfer that a call names in its path, or 0. */
    private static long transferId(Contract.Target target) {
        Call call = Call.of(target.operation()).orElseThrow();
        return call == Call.CHANGE_TRANSFER || call == Call.CORRECT_TRANSFER
                ? new Fields(target.parameters()).whole("id", 1, Long.MAX_VALUE)
                : 0;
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
                ? new Fields(target.parameters()).whole("execution", 1, Long.MAX_VALUE)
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
        Fields parameters = request.parameters();
        boolean onlyOpen = parameters.text("show", MAX_PATH_LENGTH, "open").equals("open");
        int limit = parameters.pageLimit();
        return store.before(parameters.whole("after", 0, Long.MAX_VALUE, Long.MAX_VALUE), onlyOpen, limit)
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
                    return store.approve(id, request.principal().user())
                            .compose(body -> body.isEmpty() ? closed(id) : execute(proposal, body.get(), request));
                })
                .compose(answer -> find(id).map(done -> Reply.ok(document(done).answer(answer.body()))));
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
                    "The proposer " + proposal.proposer() + " is no enabled operator any more. Propose it anew");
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
        return store.refuse(id, request.principal().user())
                .compose(refused -> refused ? find(id).map(proposal -> Reply.ok(document(proposal))) : closed(id));
    }

    private Future<Reply> closed(long id) {
        return find(id).map(proposal -> {
            throw Problem.of(
                            ErrorCode.PROPOSAL_CLOSED,
                            "The proposal %d is %s, and only an open one can be decided"
                                    .formatted(id, Fields.wireName(proposal.status())))
                    .field("id");
        });
    }

    private Future<Proposal> find(long id) {
        return store.find(id)
                .map(found -> found.orElseThrow(
                        () -> Problem.of(ErrorCode.UNKNOWN_PROPOSAL, "The proposal " + id + " does not exist")
                                .field("id")));
    }

    private static long id(Request request) {
        return request.parameters().whole("id", 1, Long.MAX_VALUE);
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
        exchange.model()
                .transfers()
                .find(transferId(target(proposal)))
                .ifPresent(transfer -> json.transfer(Documents.transfer(transfer)));
        trades.known(executionId(target(proposal)))
                .ifPresent(trade -> json.trade(TradeDocuments.trade(trade, exchange.model())));
        return json.decider(unlessEmpty(proposal.decider()));
    }
}
