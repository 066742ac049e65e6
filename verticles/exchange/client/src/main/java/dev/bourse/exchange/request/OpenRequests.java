package dev.bourse.exchange.request;

import dev.bourse.exchange.protocol.AccountClosedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.KillSwitchSetDecoder;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.KycChangedDecoder;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.state.ExchangeAccount;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.ExchangeTransfer;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.exchange.state.OutputListener;
import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.DirectBuffer;

/**
 * The requests of the exchange that are not answered yet. The outputs of the exchange contain both the requests and the
 * effects of the answers, so a service needs no storage of its own. Not thread-safe.
 */
public final class OpenRequests implements ExchangeModel {
    /** Version of the format of {@link #transfer}. Increase it with every change of the format. */
    public static final int LAYOUT = 2;

    private final TreeMap<Long, ServiceRequest.Payment> payments = new TreeMap<>();
    private final TreeMap<Integer, ServiceRequest.IdentityCheck> checks = new TreeMap<>();
    private final TreeSet<Integer> killed = new TreeSet<>();
    private final OutputDecoder decoder = new OutputDecoder(new Applier());
    private long number;
    private long since;

    /**
     * Returns the requests that a service can answer now, payments first. The withdrawals of an account whose kill
     * switch is engaged wait until it is released.
     */
    public List<ServiceRequest> answerable() {
        List<ServiceRequest> found = new ArrayList<>(payments.size() + checks.size());
        for (ServiceRequest.Payment payment : payments.values()) {
            ExchangeTransfer transfer = payment.transfer();
            if (transfer.type() == TransferType.DEPOSIT || !killed.contains(transfer.account())) {
                found.add(payment);
            }
        }
        found.addAll(checks.values());
        return found;
    }

    /** Returns the number of requests, including those that wait for the release of a kill switch. */
    public int size() {
        return payments.size() + checks.size();
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        decoder.decode(buffer, offset);
    }

    @Override
    public long since() {
        return since;
    }

    @Override
    public void seed(ExchangeState exchangeState) {
        exchangeState.visit(new ExchangeStateVisitor() {
            @Override
            public void account(ExchangeAccount account) {
                check(account.id(), account.kyc(), account.kycChange());
                setKilled(account.id(), account.killed());
            }

            @Override
            public void transfer(ExchangeTransfer transfer) {
                set(transfer);
            }
        });
        number = exchangeState.number();
        since = number;
    }

    @Override
    public void transfer(Snapshot snapshot) {
        number = snapshot.number("number", number);
        since = snapshot.number("since", since);
        snapshot.values(
                "payments",
                payments.values().stream().map(ServiceRequest.Payment::transfer).toList(),
                ExchangeTransfer.class,
                this::set);
        snapshot.values(
                "identity checks",
                checks.values().stream()
                        .map(check -> new Check(check.account(), check.id()))
                        .toList(),
                Check.class,
                check -> check(check.account(), Kyc.PENDING, check.id()));
        snapshot.values("accounts with a kill switch", killed, int.class, account -> setKilled(account, true));
    }

    private record Check(int account, long id) {}

    private void set(ExchangeTransfer transfer) {
        if (transfer.state() == TransferState.APPROVED) {
            payments.put(transfer.id(), new ServiceRequest.Payment(transfer));
        } else {
            payments.remove(transfer.id());
        }
    }

    private void check(int account, Kyc kyc, long changed) {
        if (kyc == Kyc.PENDING) {
            checks.put(account, new ServiceRequest.IdentityCheck(changed, account));
        } else {
            checks.remove(account);
        }
    }

    private void setKilled(int account, boolean engaged) {
        if (engaged) {
            killed.add(account);
        } else {
            killed.remove(account);
        }
    }

    private final class Applier implements OutputListener {
        @Override
        public long number() {
            return number;
        }

        @Override
        public void onHeader(long next, long timeMicros) {
            number = next;
        }

        @Override
        public void onTransferChanged(TransferChangedDecoder event) {
            if (event.state() != TransferState.APPROVED) {
                payments.remove(event.transferId());
                return;
            }
            set(new ExchangeTransfer(
                    event.transferId(),
                    event.accountId(),
                    event.reference(),
                    event.transferType(),
                    event.assetId(),
                    event.amount(),
                    event.correctedId(),
                    event.state(),
                    event.requestTime(),
                    event.timestamp()));
        }

        @Override
        public void onKycChanged(KycChangedDecoder event) {
            check(event.accountId(), event.kyc(), event.outputNumber());
        }

        @Override
        public void onKillSwitchSet(KillSwitchSetDecoder event) {
            setKilled(event.accountId(), event.engaged() == Flag.YES);
        }

        @Override
        public void onAccountClosed(AccountClosedDecoder event) {
            checks.remove(event.accountId());
            killed.remove(event.accountId());
        }
    }
}
