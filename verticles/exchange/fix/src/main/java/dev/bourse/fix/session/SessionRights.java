package dev.bourse.fix.session;

import dev.bourse.admin.access.CallPriority;
import dev.bourse.admin.access.Principal;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.order.OrderClient;
import dev.bourse.gateway.EntryGateway;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.trading.CancelOnDisconnect;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.flow.TokenBucket;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import org.jspecify.annotations.Nullable;

/** Checks with the gateway, for each message, what the client of a session may do. Runs on the gateway's context. */
final class SessionRights implements OrderClient {
    /** Status reports are stored, so they are rate-limited. The limit is separate, so that it never delays cancels. */
    private static final int STATUS_REPORTS_A_SECOND = 1_000;

    private final EntryGateway gateway;
    private final FixSession session;
    private final Principal principal;
    private final int copied;
    private final long cancelSeconds;
    private final CancelOnDisconnect cancellation;
    private final Clock clock;
    private final TradingCalendar calendar;
    private final TokenBucket statusReports;
    private @Nullable Problem limit;
    private boolean usedReserve;

    SessionRights(SessionHost host, FixSession session, Principal principal, LogonRequest logon) {
        gateway = host.gateway();
        this.session = session;
        this.principal = principal;
        copied = logon.copiedAccount();
        cancelSeconds =
                logon.cancelsOnDisconnect() ? host.options().cancelTimeout().toSeconds() : 0;
        cancellation = new CancelOnDisconnect(gateway.exchange(), host.clock());
        clock = host.clock();
        calendar = host.options().calendar();
        statusReports = new TokenBucket(STATUS_REPORTS_A_SECOND, STATUS_REPORTS_A_SECOND, clock.pacedNanos());
    }

    /** Counts a message of any type. */
    void count() {
        try {
            limit = null;
            usedReserve = false;
            gateway.admission().rates().admit(principal, false);
        } catch (Problem tooMany) {
            limit = tooMany;
        }
    }

    /**
     * Returns false if the user keeps ignoring the rate limit. A cancel does not count, because another session of the
     * user must not be able to block cancels.
     */
    boolean countExcess() {
        return limit == null || usedReserve || gateway.admission().rates().toleratesExcess(principal);
    }

    /** Throws a {@link Problem} if the last message is above the rate limit. */
    void admit() {
        if (limit != null) {
            throw limit;
        }
    }

    /** Whether the client may cause a journal entry: a verified trader who is within the rate limit. */
    boolean mayAskSequencer() {
        return limit == null && homeAccount() != 0 && !gateway.accounts().isOfApplicant(homeAccount());
    }

    /** Returns false if the key has expired or was revoked. */
    boolean passTime(long nowMillis) {
        cancellation.check(nowMillis);
        return gateway.admission().signatures().isLive(principal, clock.millis());
    }

    void onDisconnected() {
        cancellation.disconnected();
    }

    @Override
    public void admit(Call call) {
        if (limit != null && CallPriority.cancels(call)) {
            gateway.admission().rates().admit(principal, true);
            usedReserve = true;
        } else {
            admit();
        }
        principal.authorize(call);
    }

    @Override
    public void admit(Call call, int commands) {
        // The message itself was already counted as the first command.
        for (int counted = 1; counted < commands && limit == null; counted++) {
            count();
        }
        admit(call);
    }

    @Override
    public void admitStatusRequest() {
        if (statusReports.take(clock.pacedNanos()) > 0) {
            throw Problem.of(
                    ErrorCode.TOO_MANY_REQUESTS,
                    "A session may request " + STATUS_REPORTS_A_SECOND + " status reports per second on average");
        }
    }

    @Override
    public void chargeStatusReports(int count) {
        statusReports.charge(count);
    }

    @Override
    public int homeAccount() {
        return gateway.accounts().homeOrZero(principal);
    }

    @Override
    public int cancellingAccount(int named) {
        return gateway.accounts().cancelling(principal, named);
    }

    @Override
    public int tradingAccount(int named) {
        return gateway.accounts().trading(principal, named);
    }

    @Override
    public OrderKey keyLimits(ListedInstrument instrument) {
        return AccountAccess.keyLimits(principal, instrument);
    }

    @Override
    public boolean mayRead(int account) {
        return (copied == 0 || copied == account || copied == model().firms().firmOf(account))
                && gateway.accounts().mayRead(principal, account);
    }

    @Override
    public long connectionId() {
        if (cancellation.seconds() != cancelSeconds) {
            cancellation.start(gateway.accounts().timerOwner(principal), cancelSeconds);
        }
        return cancellation.connectionId();
    }

    @Override
    public ReadModel model() {
        return gateway.exchange().model();
    }

    @Override
    public boolean usesMicros() {
        return session.usesMicros();
    }

    @Override
    public TradingCalendar calendar() {
        return calendar;
    }

    @Override
    public boolean isFix50() {
        return session.isFix50();
    }

    @Override
    public String nextExecId() {
        return session.durable.nextExecId();
    }

    @Override
    public void send(FixBody message) {
        session.durable.send(message);
    }

    @Override
    public void sendDerived(FixBody report, long output) {
        session.durable.sendDerived(report, output);
    }

    @Override
    public void holdReports() {
        session.durable.holdReports();
    }
}
