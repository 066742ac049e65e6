package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.gateway.model.Transfers;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Moves money and shares in and out. A bank outside of the gateway pays approved transfers, so no call waits for it.
 */
final class TransferCalls {
    private static final int MAX_REASON_LENGTH = 36;
    /** Maximum number of transfers that are checked for a page. */
    private static final int MAX_CHECKED = 10_000;

    private static final List<TransferState> DECISIONS =
            List.of(TransferState.APPROVED, TransferState.SENT, TransferState.PAID, TransferState.REFUSED);
    private static final List<TransferState> STATES = Arrays.stream(TransferState.values())
            .filter(state -> state != TransferState.NULL_VAL)
            .toList();
    private static final List<TransferType> TYPES = List.of(TransferType.DEPOSIT, TransferType.WITHDRAWAL);

    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final Payees payees;
    private final boolean hasBank;

    /** @param hasBank whether a bank gets the approved transfers */
    TransferCalls(ExchangeService exchange, AccountAccess accounts, Payees payees, boolean hasBank) {
        this.payees = payees;
        this.hasBank = hasBank;
        this.exchange = exchange;
        this.accounts = accounts;
    }

    void addTo(Calls calls) {
        calls.put(Call.DEPOSIT, this::deposit)
                .put(Call.REQUEST_DEPOSIT, this::requestDeposit)
                .put(
                        Call.WITHDRAW,
                        request -> withdraw(request, accounts.named(request, Fields.ABSENT, FirmRight.TRANSFER)))
                .put(Call.WITHDRAW_FEES, request -> withdraw(request, Accounts.EXCHANGE))
                .put(Call.TRANSFERS, request -> exchange.caughtUp().compose(caughtUp -> transfers(request)))
                .put(
                        Call.CHANGE_TRANSFER,
                        request -> named(request).compose(transfer -> change(transfer, request.body())))
                .put(Call.CANCEL_TRANSFER, this::cancel)
                .put(
                        Call.CORRECT_TRANSFER,
                        request -> named(request).compose(transfer -> correct(transfer, request.body())))
                .put(Call.APPROVAL_LIMIT, request -> exchange.caughtUp().map(caughtUp -> approvalLimit(request)))
                .put(Call.SET_APPROVAL_LIMIT, this::setApprovalLimit);
    }

    private Future<Reply> deposit(Request request) {
        var body = new Body.Deposit(request.body());
        int named = AccountAccess.number(body.account());
        int account =
                named == Accounts.EXCHANGE ? named : accounts.account(named).id();
        Asset asset = asset(body.asset());
        return transfer(
                body.reference(),
                body.amount(),
                account,
                asset,
                exchange.commands()
                        .deposit(
                                account,
                                asset.id(),
                                asset.step().count(body.amount()),
                                body.reference().clientId(),
                                cost(body.cost(), asset)));
    }

    private Future<Reply> requestDeposit(Request request) {
        var body = new Body.NewDeposit(request.body());
        int account = accounts.named(request, Fields.ABSENT, FirmRight.TRANSFER);
        Asset asset = asset(body.asset());
        return transfer(
                body.reference(),
                body.amount(),
                account,
                asset,
                exchange.commands()
                        .announceDeposit(
                                account,
                                asset.id(),
                                asset.step().count(body.amount()),
                                body.reference().clientId(),
                                cost(body.cost(), asset)));
    }

    private Future<Reply> withdraw(Request request, int account) {
        var body = new Body.Withdrawal(request.body());
        Asset asset = asset(body.asset());
        long amount = asset.step().count(body.amount());
        return payees.destinationId(account, body)
                .compose(destination -> transfer(
                        body.reference(),
                        body.amount(),
                        account,
                        asset,
                        exchange.commands()
                                .withdraw(
                                        account,
                                        asset.id(),
                                        amount,
                                        body.reference().clientId(),
                                        destination)));
    }

    private Future<Reply> correct(Transfer corrected, Fields fields) {
        var body = new Body.Correction(fields);
        return transfer(
                body.reference(),
                body.amount(),
                corrected.account(),
                corrected.terms().asset(),
                exchange.commands()
                        .correctTransfer(
                                key(corrected),
                                body.type().choice(TYPES),
                                corrected.terms().asset().step().count(body.amount()),
                                body.reference().clientId()));
    }

    private Problem exceeded(Field amount, Asset asset, long left) {
        return Problem.of(
                        ErrorCode.EXCEEDS_TRANSFER,
                        "amount must be at most " + asset.text(left) + ", the remainder of the transfer, but is "
                                + asset.text(asset.step().count(amount)))
                .field("amount");
    }

    private Problem problem(RejectReason reason, int account) {
        return switch (reason) {
            case INSUFFICIENT_FUNDS ->
                Problem.of(
                                ErrorCode.INSUFFICIENT_FUNDS,
                                "The account's available balance does not cover the withdrawal")
                        .field("amount");
            case INSUFFICIENT_MARGIN ->
                Problem.of(
                                ErrorCode.INSUFFICIENT_MARGIN,
                                "amount must leave enough equity to cover the initial margin, at the"
                                        + " worse of the last and mark prices. See the account's buyingPower")
                        .field("amount");
            case WITHDRAWALS_FROZEN ->
                Problem.of(
                        ErrorCode.WITHDRAWALS_FROZEN,
                        "Withdrawals for " + frozen(accounts.account(account))
                                + " are frozen until an operator releases them");
            default -> Rejections.problem(reason);
        };
    }

    private String frozen(Account account) {
        if (exchange.model().transfers().isMarketFrozen()) {
            return "the whole market";
        }
        return exchange.model()
                        .account(account.firm())
                        .filter(Account::isFrozen)
                        .isPresent()
                ? "the firm"
                : "the account";
    }

    /** Sends the command of a new transfer. A repeated command returns the earlier transfer. */
    private Future<Reply> transfer(Field referenceField, Field amount, int account, Asset asset, byte[] command) {
        String reference = referenceField.clientId();
        return exchange.submit(command).compose(answer -> {
            RejectReason reason = CommandOutcome.of(answer, 0).rejection().orElse(null);
            boolean repeated = reason == RejectReason.TRANSFER_REPEATED;
            if (reason != null && !repeated) {
                throw reason == RejectReason.EXCEEDS_TRANSFER
                        ? exceeded(amount, asset, CommandOutcome.of(answer, 0).allowed())
                        : problem(reason, account);
            }
            return exchange.reached(answer.lastOutput()).map(reached -> {
                Transfer transfer = exchange.model()
                        .transfers()
                        .find(account, reference)
                        .orElseThrow(() -> Problem.of(
                                        ErrorCode.TRANSFER_REPEATED,
                                        "This transfer was already made, but is no longer stored here")
                                .field("reference"));
                Api.Transferred done = new Api.Transferred(
                                Documents.transfer(transfer).json())
                        .with(Documents.balance(
                                transfer.terms().asset(),
                                accounts.account(account)
                                        .balance(transfer.terms().asset())))
                        .sequence(answer.lastOutput());
                return repeated ? Reply.ok(done.repeated(true)) : Reply.created(done);
            });
        });
    }

    private Future<Reply> transfers(Request request) {
        Parameters parameters = request.parameters();
        Optional<Account> account = request.principal().role() == Role.TRADER
                        || parameters.account().isPresent()
                ? Optional.of(accounts.readSingle(request.principal(), parameters))
                : Optional.empty();
        Predicate<Transfer> filter = filter(parameters);
        long before = parameters.after().wholeOr(Long.MAX_VALUE);
        int limit = Pages.limit(parameters);
        Iterator<Transfer> newestFirst = account.map(
                        owner -> exchange.model().transfers().before(owner.id(), before))
                .orElseGet(() -> exchange.model().transfers().before(before))
                .iterator();
        List<Transfer> found = new ArrayList<>();
        long last = 0;
        int checked = 0;
        while (newestFirst.hasNext() && found.size() < limit && checked++ < MAX_CHECKED) {
            Transfer transfer = newestFirst.next();
            last = transfer.id();
            if (filter.test(transfer)) {
                found.add(transfer);
            }
        }
        Api.Transfers page = new Api.Transfers().sequence(exchange.model().applied());
        if (newestFirst.hasNext()) {
            page.next(String.valueOf(last));
        }
        return payees.describe(found).map(described -> Reply.ok(page.transfers(described)));
    }

    private Predicate<Transfer> filter(Parameters parameters) {
        TransferState state = parameters.status().choice(STATES, TransferState.NULL_VAL);
        TransferType type = parameters.type().choice(TYPES, TransferType.NULL_VAL);
        long start = parameters.startTime().wholeOr(0);
        long end = parameters.endTime().wholeOr(Long.MAX_VALUE);
        if (start >= end) {
            throw parameters.endTime().invalid("a time after startTime");
        }
        return transfer -> (state == TransferState.NULL_VAL || transfer.state() == state)
                && (type == TransferType.NULL_VAL || transfer.terms().type() == type)
                && transfer.createdMicros() >= start
                && transfer.createdMicros() < end;
    }

    /**
     * Applies an operator's decision. An operator who pays by hand first claims the transfer as sent, or sets it to
     * paid, which does both steps.
     */
    private Future<Reply> change(Transfer transfer, Fields fields) {
        var body = new Body.TransferChange(fields);
        TransferState next = body.status().choice(DECISIONS);
        if (next == TransferState.SENT && hasBank) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "Only the connected bank can set the status to sent")
                    .field("status");
        }
        return reply(
                transfer,
                move(
                        transfer,
                        next == TransferState.PAID ? List.of(TransferState.SENT, next) : List.of(next),
                        reason(body.reason())));
    }

    private Future<Reply> cancel(Request request) {
        accounts.refuseApplicant(accounts.home(request.principal()));
        return named(request).compose(transfer -> cancel(transfer, request));
    }

    private Future<Reply> cancel(Transfer transfer, Request request) {
        if (!accounts.mayRead(request.principal(), transfer.account())) {
            throw Transfers.unknown(transfer.id());
        }
        accounts.require(request.principal(), FirmRight.TRANSFER, transfer.account());
        return reply(transfer, move(transfer, List.of(TransferState.CANCELLED), ""));
    }

    /** Setting the state that a transfer already has is not an error, so a call can be repeated. */
    private Future<Reply> reply(Transfer transfer, Future<RejectReason> moved) {
        return moved.map(reason -> {
            if (reason != RejectReason.NULL_VAL && reason != RejectReason.TRANSFER_REPEATED) {
                throw problem(reason, transfer.account());
            }
            return Reply.ok(Documents.transfer(transfer));
        });
    }

    /**
     * Moves a transfer through the states with no other command in between. Returns the reason why it did not reach the
     * last state, or NULL_VAL if it did.
     */
    Future<RejectReason> move(Transfer transfer, List<TransferState> states, String why) {
        List<byte[]> steps = states.stream()
                .map(step -> exchange.commands().changeTransfer(key(transfer), step, why))
                .toList();
        return exchange.submitTogether(steps).compose(answers -> {
            RejectReason last =
                    CommandOutcome.of(answers.getLast(), 0).rejection().orElse(RejectReason.NULL_VAL);
            RejectReason cause = last == RejectReason.INVALID_TRANSFER_STATE
                    ? CommandOutcome.of(answers.getFirst(), 0).rejection().orElse(last)
                    : last;
            return exchange.reached(answers.getLast().lastOutput()).map(cause);
        });
    }

    static String reason(Field reason) {
        return reason.text(MAX_REASON_LENGTH, "");
    }

    private Reply approvalLimit(Request request) {
        Asset asset = asset(request.parameters().asset());
        long units = exchange.model().transfers().approvalLimit(asset);
        return Reply.ok(new Api.ApprovalLimitSet().amount(asset.text(units)));
    }

    private Future<Reply> setApprovalLimit(Request request) {
        Asset asset = asset(request.parameters().asset());
        long units = asset.step().count(new Body.ApprovalLimit(request.body()).amount());
        return exchange.reply(
                exchange.commands().setApprovalLimit(asset.id(), units),
                answer -> Reply.ok(RuleDocuments.approvalLimit(answer, asset).sequence(answer.lastOutput())));
    }

    /** The transfer in the path of a request. Another gateway may have made it a moment ago. */
    Future<Transfer> named(Request request) {
        long id = request.parameters().id().positive();
        Future<?> current = id > exchange.model().applied() ? exchange.synchronise() : exchange.caughtUp();
        return current.map(reached -> exchange.model().transfers().get(id));
    }

    private Asset asset(Field symbol) {
        return NewInstrument.asset(symbol, exchange.model());
    }

    /** Reads the cost of deposited shares, in the quote asset of the first instrument that trades them. */
    private long cost(Field field, Asset asset) {
        if (!field.isPresent()) {
            return 0;
        }
        Asset money = exchange.model()
                .firstInstrument(asset)
                .map(ListedInstrument::quote)
                .orElseThrow(() -> field.invalid("omitted, because no instrument trades " + asset.symbol()));
        long cost = money.step().count(field);
        if (cost >= Money.MAX) {
            throw field.invalid("less than " + money.text(Money.MAX));
        }
        return cost;
    }

    private static TransferKey key(Transfer transfer) {
        return new TransferKey(transfer.account(), transfer.id(), transfer.reference());
    }
}
