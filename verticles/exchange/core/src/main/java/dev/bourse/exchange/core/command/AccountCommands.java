package dev.bourse.exchange.core.command;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.output.AccountOutputs;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.MarginAccounts;
import dev.bourse.exchange.core.table.OptionalLimits;
import dev.bourse.exchange.protocol.AccountLimitsSetEncoder;
import dev.bourse.exchange.protocol.ChangeKycDecoder;
import dev.bourse.exchange.protocol.CloseAccountDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OpenAccountDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetAccountLimitsDecoder;
import dev.bourse.exchange.risk.AccountLimits;
import dev.bourse.exchange.risk.Capacities;

/**
 * Executes commands that open, verify and close accounts, and set their limits. Each method returns the reason for a
 * rejection, or NULL_VAL. Not thread-safe.
 */
public final class AccountCommands {
    private final OutputNumbering numbering;
    private final Assets assets;
    private final Accounts accounts;
    private final Balances balances;
    private final AccountLimits accountLimits;
    private final Capacities capacities;
    private final MarginAccounts marginAccounts;

    private final AccountOutputs outputs;

    public AccountCommands(CoreTables tables) {
        this.numbering = tables.numbering;
        this.assets = tables.assets;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.accountLimits = tables.accountLimits;
        this.capacities = tables.capacities;
        this.marginAccounts = tables.marginAccounts;
        outputs = new AccountOutputs(numbering);
    }

    RejectReason open(OpenAccountDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        RejectReason reason = accounts.checkNew(subject.accountId);
        if (reason == RejectReason.NULL_VAL && accounts.ledger().accounts() >= capacities.accounts()) {
            reason = RejectReason.CAPACITY;
        }
        if (reason == RejectReason.NULL_VAL) {
            accounts.open(subject.accountId, capacities.accounts());
            outputs.opened(subject.accountId);
        }
        return reason;
    }

    RejectReason changeKyc(ChangeKycDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        if (command.kycRaw() > Kyc.SUSPENDED.value()) {
            return RejectReason.MALFORMED;
        }
        int account = accounts.find(subject.accountId);
        RejectReason reason = checkCustomer(subject.accountId, account);
        long checkId = command.checkId();
        if (reason == RejectReason.NULL_VAL && checkId != ChangeKycDecoder.checkIdNullValue()) {
            boolean pending = accounts.kyc(account) == Kyc.PENDING && accounts.kycChange(account) == checkId;
            reason = pending ? RejectReason.NULL_VAL : RejectReason.CHECK_NOT_PENDING;
        }
        if (reason == RejectReason.NULL_VAL) {
            accounts.setKyc(account, command.kyc(), numbering.outputNumber + 1);
            outputs.kycChanged(subject.accountId, command.kyc());
        }
        return reason;
    }

    RejectReason close(CloseAccountDecoder command, CommandSubject subject) {
        int accountId = command.accountId();
        subject.set(accountId, 0, 0);
        int account = accounts.find(accountId);
        RejectReason reason = checkCustomer(accountId, account);
        if (reason == RejectReason.NULL_VAL && accounts.openOrders(account) != 0) {
            reason = RejectReason.ACCOUNT_HAS_ORDERS;
        }
        if (reason == RejectReason.NULL_VAL && accounts.openTransfers(account) != 0) {
            reason = RejectReason.ACCOUNT_HAS_TRANSFERS;
        }
        if (reason == RejectReason.NULL_VAL && hasBalance(account)) {
            reason = RejectReason.ACCOUNT_NOT_EMPTY;
        }
        if (reason == RejectReason.NULL_VAL) {
            accounts.close(account);
            marginAccounts.closed(account);
            outputs.closed(accountId);
        }
        return reason;
    }

    RejectReason setLimits(SetAccountLimitsDecoder command, CommandSubject subject) {
        int accountId = command.accountId();
        subject.set(accountId, 0, 0);
        if (command.exemptRaw() > Flag.YES.value()) {
            return RejectReason.MALFORMED;
        }
        boolean valid = OptionalLimits.isValid(command.maxOpenOrders())
                && OptionalLimits.isValid(command.maxOrdersPerSecond())
                && OptionalLimits.isValid(command.maxOrderQuantity())
                && OptionalLimits.isValid(command.maxOrderValue())
                && OptionalLimits.isValid(command.maxPosition())
                && OptionalLimits.isValid(command.maxDayVolume())
                && (command.exempt() == Flag.NO || command.firmId() == 0);
        int account = accounts.find(accountId);
        if (!valid) {
            return RejectReason.INVALID_LIMIT;
        }
        RejectReason reason = accounts.isFirm(account) ? RejectReason.NULL_VAL : checkCustomer(accountId, account);
        int firm = accounts.firm(account);
        boolean byFirm = command.firmId() != 0;
        if (reason == RejectReason.NULL_VAL
                && byFirm
                && (firm == Ledger.NONE || firm != accounts.find(command.firmId()))) {
            reason = RejectReason.UNKNOWN_FIRM;
        }
        if (reason == RejectReason.NULL_VAL) {
            change(command, AccountLimits.setOf(account, byFirm));
            if (command.exempt() == Flag.YES) {
                accounts.exempt(account);
            }
        }
        return reason;
    }

    private void change(SetAccountLimitsDecoder command, int set) {
        AccountLimits limits = accountLimits;
        AccountLimitsSetEncoder output = outputs.limitsBefore(limits, set);
        limits.setOrders(
                set,
                OptionalLimits.after(command.maxOpenOrders(), limits.openOrdersIn(set)),
                OptionalLimits.after(command.maxOrdersPerSecond(), limits.ordersPerSecondIn(set)));
        change(set, AccountLimits.ORDER_QUANTITY, command.maxOrderQuantity());
        change(set, AccountLimits.ORDER_VALUE, command.maxOrderValue());
        change(set, AccountLimits.POSITION, command.maxPosition());
        change(set, AccountLimits.DAY_VOLUME, command.maxDayVolume());
        outputs.limitsSet(output, limits, set, command.accountId(), command.firmId());
    }

    private void change(int set, int word, long given) {
        accountLimits.set(set, word, OptionalLimits.after(given, accountLimits.in(set, word)));
    }

    private RejectReason checkCustomer(int accountId, int account) {
        return accountId == Accounts.EXCHANGE ? RejectReason.UNKNOWN_ACCOUNT : accounts.checkDeposit(account);
    }

    private boolean hasBalance(int account) {
        for (int i = 0; i < assets.count(); i++) {
            if (balances.total(balances.find(account, assets.assetId(i))) != 0) {
                return true;
            }
        }
        return false;
    }
}
