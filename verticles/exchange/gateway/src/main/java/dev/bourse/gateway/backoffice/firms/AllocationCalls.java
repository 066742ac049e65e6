package dev.bourse.gateway.backoffice.firms;

import static dev.bourse.platform.api.ApiDocument.unlessFalse;

import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.Allocation;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.CommandBatches;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.PreparedCommand;
import dev.bourse.gateway.json.FirmDocuments;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.FirmDirectory;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/** Allocates the trades of block accounts, and answers give-ups. All changes can be repeated safely. */
final class AllocationCalls {
    /** Maximum number of allocations that are checked for a page. */
    private static final int MAX_CHECKED = 10_000;

    private static final List<AllocationState> STATES = List.of(
            AllocationState.PENDING, AllocationState.BOOKED, AllocationState.REFUSED, AllocationState.CANCELLED);

    private final ExchangeService exchange;
    private final AccountAccess accounts;

    AllocationCalls(ExchangeService exchange, AccountAccess accounts) {
        this.exchange = exchange;
        this.accounts = accounts;
    }

    void addTo(Calls calls) {
        calls.put(Call.ALLOCATE, this::allocate)
                .put(Call.END_GIVE_UP, request -> exchange.caughtUp().compose(caughtUp -> end(request)))
                .put(Call.ALLOCATIONS, request -> exchange.caughtUp().map(caughtUp -> list(request)));
    }

    private Future<Reply> allocate(Request request) {
        var body = new Body.NewAllocations(request.body());
        int block = accounts.named(request, body, FirmRight.ALLOCATE);
        ListedInstrument instrument = exchange.model().listed(body.symbol().text());
        Side side = body.side().choice(List.of(Side.BUY, Side.SELL));
        Function<Body.NewAllocation, PreparedCommand<Reply>> prepare = item -> {
            String reference = item.reference().clientId();
            long lots = instrument.lot().positiveCount(item.quantity(), 0);
            int receiver = receiver(request, item.receiver());
            byte[] command = exchange.commands().allocate(block, reference, instrument.id(), side, lots, receiver);
            return new PreparedCommand<>(
                    command,
                    answer -> result(answer, block, reference, instrument, receiver, side == Side.BUY)
                            .map(done -> done.repeated().isPresent() ? Reply.ok(done) : Reply.created(done)));
        };
        return CommandBatches.execute(
                exchange, body.allocations().list(Body.NewAllocation::new), prepare, "allocation");
    }

    /**
     * Any firm can be the receiver, because it can decline the give-up. An account cannot decline, so the caller needs
     * the right to allocate to it.
     */
    private int receiver(Request request, Field field) {
        int receiver = AccountAccess.number(field);
        return firms().firmOf(receiver) == receiver
                ? receiver
                : accounts.require(request.principal(), FirmRight.ALLOCATE, receiver);
    }

    private Future<Reply> end(Request request) {
        var body = new Body.GiveUpAnswer(request.body());
        Principal principal = request.principal();
        int own = accounts.home(principal);
        long id = request.parameters().id().positive();
        Allocation giveUp = firms().allocation(id)
                .filter(found -> firms().firmOf(found.account()) == own || firms().firmOf(found.receiver()) == own)
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ALLOCATION).field("id"));
        AllocationState next = body.status().choice(STATES);
        accounts.require(
                principal,
                FirmRight.ALLOCATE,
                next == AllocationState.CANCELLED ? giveUp.account() : firms().firmOf(giveUp.receiver()));
        int receiver = next == AllocationState.BOOKED ? receiver(request, body.receiver()) : 0;
        ListedInstrument instrument =
                exchange.model().instrument(giveUp.portion().instrument()).orElseThrow();
        return exchange.submit(exchange.commands().endGiveUp(giveUp, next, receiver))
                .compose(answer -> result(
                        answer,
                        giveUp.account(),
                        giveUp.reference(),
                        instrument,
                        receiver,
                        giveUp.portion().buy()))
                .map(Reply::ok);
    }

    private Future<Api.Allocation> result(
            CommittedAnswer answer,
            int block,
            String reference,
            ListedInstrument instrument,
            int receiver,
            boolean buy) {
        CommandOutcome outcome = CommandOutcome.of(answer, 0);
        RejectReason reason = outcome.rejection().orElse(null);
        if (reason != null && reason != RejectReason.ALLOCATION_REPEATED) {
            // For a buy, the block account delivers shares and the receiver pays money. For a sale, it is the reverse.
            int lacking = buy == (reason == RejectReason.INSUFFICIENT_SHARES) ? block : receiver;
            throw switch (reason) {
                case INVALID_RECEIVER ->
                    Problem.of(ErrorCode.INVALID_RECEIVER, "The receiver " + receiver + whyNot(receiver, block))
                            .field("receiver");
                case EXCEEDS_UNALLOCATED -> unallocated(block, outcome.allowed(), instrument, buy);
                case INSUFFICIENT_FUNDS -> lacks(ErrorCode.INSUFFICIENT_FUNDS, lacking, instrument.quote());
                case INSUFFICIENT_SHARES ->
                    lacks(ErrorCode.INSUFFICIENT_SHARES, lacking, instrument.base())
                            .field("quantity");
                case MAX_OPEN_TRANSFERS ->
                    Problem.of(ErrorCode.MAX_OPEN_TRANSFERS, "The account already has 100 pending give-ups");
                default -> Rejections.problem(reason, outcome.allowed(), instrument, buy);
            };
        }
        return exchange.reached(answer.lastOutput()).map(reached -> {
            Allocation stored = firms().allocation(block, reference)
                    .orElseThrow(() -> Rejections.problem(RejectReason.ALLOCATION_REPEATED));
            return FirmDocuments.allocation(stored, exchange.model()).repeated(unlessFalse(reason != null));
        });
    }

    private Problem unallocated(int block, long lots, ListedInstrument instrument, boolean buy) {
        if (exchange.model()
                .account(block)
                .filter(account -> !account.isBlock())
                .isPresent()) {
            return Problem.of(ErrorCode.EXCEEDS_UNALLOCATED, "Account " + block + " is not a block account")
                    .field("account");
        }
        return lots > 0
                ? Rejections.problem(RejectReason.EXCEEDS_UNALLOCATED, lots, instrument, buy)
                : Problem.of(
                                ErrorCode.EXCEEDS_UNALLOCATED,
                                "Account %d has no %s of %s left to allocate"
                                        .formatted(block, buy ? "buys" : "sales", instrument.symbol()))
                        .field("quantity");
    }

    private static Problem lacks(ErrorCode code, int account, Asset asset) {
        return Problem.of(
                code,
                "The available " + asset.symbol() + " balance of account " + account
                        + " does not cover the allocation");
    }

    private String whyNot(int receiver, int block) {
        if (receiver == block) {
            return " is the block account itself";
        }
        return firms().firmOf(receiver) == receiver
                ? " is the block account's own firm. Specify one of its accounts"
                : " is an account of another firm";
    }

    private Reply list(Request request) {
        Parameters parameters = request.parameters();
        Account account = accounts.read(request.principal(), parameters);
        AllocationState state = parameters.status().choice(STATES, AllocationState.NULL_VAL);
        long last = parameters.after().wholeOr(Long.MAX_VALUE);
        int limit = Pages.limit(parameters);
        int firm = firms().firmOf(account.id());
        Iterator<Allocation> newestFirst = firm == 0
                ? Collections.emptyIterator()
                : firms().get(firm).allocationsBefore(last).iterator();
        List<Api.Allocation> found = new ArrayList<>();
        for (int checked = 0; newestFirst.hasNext() && found.size() < limit && checked < MAX_CHECKED; checked++) {
            Allocation allocation = newestFirst.next();
            last = allocation.id();
            boolean concerned =
                    account.isFirm() || allocation.account() == account.id() || allocation.receiver() == account.id();
            if (concerned && (state == AllocationState.NULL_VAL || allocation.state() == state)) {
                found.add(FirmDocuments.allocation(allocation, exchange.model()));
            }
        }
        Api.Allocations page = new Api.Allocations()
                .allocations(found)
                .sequence(exchange.model().applied());
        return Reply.ok(newestFirst.hasNext() ? page.next(String.valueOf(last)) : page);
    }

    private FirmDirectory firms() {
        return exchange.model().firms();
    }
}
