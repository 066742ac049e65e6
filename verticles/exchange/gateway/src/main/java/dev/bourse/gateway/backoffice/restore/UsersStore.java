package dev.bourse.gateway.backoffice.restore;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.admin.users.UserChanges;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.backoffice.store.MarketStore;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.port.CheckedStore;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database of the users, and the work that makes it agree with a journal from another moment.
 *
 * <p>If the database is newer, some users have lost their accounts, which are reopened empty and with the same numbers.
 * If it is older, some accounts have no user and wait for an operator. In both cases, no number may be assigned twice,
 * and no work may continue that the journal has already done or lost. The audit log records the repairs, and what an
 * operator must review. Runs on the gateway's context.
 */
public final class UsersStore implements CheckedStore {
    private static final Logger LOG = LoggerFactory.getLogger(UsersStore.class);
    // The steps of Timeline#offset.
    private static final int ACCOUNT_STEP = 10_000;
    private static final long ID_STEP = 1_000_000_000;

    /** Bounds each list in the audit entry. */
    private static final int MAX_LISTED = 10_000;

    private final FeatureContext gateway;
    private final ExchangeService exchange;
    private final UserChanges changes;
    private final MarketStore database;
    private final AuditLog audit;
    private volatile String summary = "";

    public UsersStore(FeatureContext gateway, UserChanges changes, MarketStore database, AuditLog audit) {
        this.gateway = gateway;
        this.changes = changes;
        this.database = database;
        this.audit = audit;
        exchange = gateway.exchange();
    }

    /** Tells the operator what this gateway has found after a restore. Empty if there was none. Thread-safe. */
    public String summary() {
        return summary;
    }

    @Override
    public Store kind() {
        return database.kind();
    }

    @Override
    public String name() {
        return database.name();
    }

    @Override
    public String unit() {
        return database.unit();
    }

    @Override
    public Future<State> read() {
        return database.read();
    }

    @Override
    public Future<?> save(State found, Timelines timelines, long output) {
        return database.save(found, timelines, output);
    }

    @Override
    public Future<?> adopt(State found, boolean accepted) {
        return new Adoption(found, accepted).run();
    }

    private final class Adoption {
        private final State found;
        private final boolean accepted;
        private final Timelines timelines = exchange.model().timelines();
        private final boolean foreign;
        /**
         * Whether the database has everything that the journal has, and also covers the period that the last restore
         * has lost.
         */
        private final boolean newer;

        private final List<Integer> reopened = new ArrayList<>();
        private final List<Integer> verified = new ArrayList<>();
        private final List<Integer> doubtful = new ArrayList<>();
        private final List<String> detached = new ArrayList<>();

        Adoption(State found, boolean accepted) {
            this.found = found;
            this.accepted = accepted;
            Timelines.Place place = timelines.locate(found.timelines(), found.output());
            foreign = place instanceof Timelines.Foreign;
            newer = !accepted
                    && place instanceof Timelines.Abandoned branch
                    && branch.fork() == timelines.current().fork();
        }

        Future<?> run() {
            Future<?> done = foreign
                    ? database.removeDataOf(exchange.model().accounts().stream()
                            .map(Account::id)
                            .filter(id ->
                                    id != Accounts.EXCHANGE || exchange.model().highestAccount() > 0)
                            .toList())
                    : Future.succeededFuture();
            for (User user : List.copyOf(gateway.users().all())) {
                // Each step is asynchronous, so that thousands of users that need no change do not overflow the stack.
                done = done.compose(before ->
                                Future.<Void>future(turn -> gateway.context().runOnContext(turn::complete)))
                        .compose(turn -> repair(user));
            }
            return done.compose(mended -> exchange.caughtUp()).compose(current -> finish());
        }

        private Future<?> repair(User user) {
            if (user.membership().isPresent()) {
                // The number of a lost firm is never reused. On another exchange, the same number means a different
                // firm.
                boolean lost =
                        exchange.model().account(user.membership().get().firm()).isEmpty();
                return lost || foreign ? detach(user) : Future.succeededFuture();
            }
            return user.claim().<Future<?>>map(claim -> repair(user, claim)).orElseGet(Future::succeededFuture);
        }

        private Future<?> repair(User user, AccountClaim claim) {
            Optional<Account> account = exchange.model().account(claim.account());
            if (account.isEmpty()) {
                return exchange.submit(exchange.commands().open(claim.account()))
                        .compose(answer ->
                                CommandOutcome.of(answer, 0).rejection().isEmpty()
                                        ? verify(claim, reopened)
                                        : note(claim, doubtful));
            }
            if (foreign) {
                return detach(user);
            }
            if (account.get().isClosed() || account.get().kyc() == decision(claim)) {
                return Future.succeededFuture();
            }
            // An account without a verification state was opened just before the journal ends, or by an earlier
            // attempt.
            return newer || account.get().kyc() == Kyc.NONE ? verify(claim, verified) : note(claim, doubtful);
        }

        private Future<Void> verify(AccountClaim claim, List<Integer> list) {
            return exchange.submit(exchange.commands().verify(claim.account(), decision(claim)))
                    .compose(answer -> note(claim, list));
        }

        private Future<Void> note(AccountClaim claim, List<Integer> list) {
            list.add(claim.account());
            return Future.succeededFuture();
        }

        private Future<?> detach(User user) {
            detached.add(user.name());
            return changes.change(user.name(), User::withoutAffiliation);
        }

        private Future<?> finish() {
            ReadModel model = exchange.model();
            Timeline now = timelines.current();
            Timeline before = foreign ? Timeline.NONE : found.timelines().current();
            // If an operator accepted an old copy or a new database, it does not know all numbers that were used, so
            // skip a step even without a new timeline.
            int steps = accepted ? 1 : 0;
            long skippedIds = Math.max(0, now.offset(ID_STEP) - before.offset(ID_STEP)) + steps * ID_STEP;
            int highest = Math.max(model.highestAccount(), gateway.users().highestAccount());
            int left = Accounts.FIRST_OF_FIRMS - highest;
            int skippedAccounts = Math.min(now.jump(before, ACCOUNT_STEP, left) + steps * ACCOUNT_STEP, left / 2);
            List<Integer> withoutUser =
                    gateway.accounts().withoutUser().map(Account::id).sorted().toList();
            List<String> unsure = model.transfers().before(Long.MAX_VALUE).stream()
                    .filter(UsersStore::mayBePaid)
                    .map(transfer -> String.valueOf(transfer.id()))
                    .toList();
            JsonObject report = JsonObject.of("exchange", Timelines.name(timelines.exchange()))
                    .put("timeline", now.number())
                    .put("fork", now.fork())
                    .put("reopenedAccounts", listed(reopened))
                    .put("changedVerifications", listed(verified))
                    .put("doubtfulAccounts", listed(doubtful))
                    .put("detachedUsers", listed(detached))
                    .put("accountsWithoutUser", listed(withoutUser))
                    .put("openTransfers", listed(unsure));
            long millis = gateway.clock().millis();
            return audit.addAndSkip(AuditEntry.ofGateway(millis, "adoptExchange", report.encode()), skippedIds)
                    .compose(recorded -> database.leaveTimeline(found, millis, highest, skippedAccounts, skippedIds))
                    .onSuccess(done -> summarize(withoutUser.size(), unsure.size()));
        }

        private void summarize(int withoutUser, int unsure) {
            summary = ("The user database now belongs to %s. Lost accounts reopened as empty: %d."
                            + " Accounts without a user: %d. Open transfers to reconcile with the"
                            + " bank: %d.%s See GET /v1/audit?call=adoptExchange for the lists")
                    .formatted(
                            timelines.describe(),
                            reopened.size(),
                            withoutUser,
                            unsure,
                            exchange.model().transfers().isMarketFrozen() ? " Withdrawals are frozen." : "");
            LOG.warn("{}", summary);
        }
    }

    /** The verification state that the database has for an account. A decision is stored before it takes effect. */
    private static Kyc decision(AccountClaim claim) {
        return Stream.of(Kyc.VERIFIED, Kyc.REJECTED, Kyc.SUSPENDED)
                .filter(kyc -> Fields.wireName(kyc).equals(claim.decision()))
                .findFirst()
                .orElse(Kyc.PENDING);
    }

    /**
     * Whether the bank may have paid the transfer in the period that the restore has lost. A deposit that the bank has
     * not claimed is simply offered again.
     */
    private static boolean mayBePaid(Transfer transfer) {
        return transfer.isOpen()
                && (transfer.terms().type() == TransferType.WITHDRAWAL || transfer.state() == TransferState.SENT);
    }

    private static JsonArray listed(List<?> all) {
        return new JsonArray(all.subList(0, Math.min(all.size(), MAX_LISTED)));
    }
}
