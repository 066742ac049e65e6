package dev.bourse.exchange.core.command;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.output.AccountOutputs;
import dev.bourse.exchange.core.output.FirmOutputs;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.ClientIds;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OpenFirmAccountDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetFirmDecoder;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.Shares;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.market.snapshot.Snapshot;

/**
 * Creates firms and their accounts, and knows their names. A name exists once, so a repeated command opens nothing. Not
 * thread-safe.
 */
public final class Firms {
    private final OutputNumbering numbering;
    private final Accounts accounts;
    private final Capacities capacities;
    private final Identity identity;

    private final FirmOutputs outputs;
    private final AccountOutputs accountOutputs;
    /** The number for each name. Names of accounts belong to their firm, and names of firms to the exchange. */
    private final ClientIds names;

    public Firms(CoreTables tables) {
        this.numbering = tables.numbering;
        this.accounts = tables.accounts;
        this.capacities = tables.capacities;
        this.identity = tables.identity;
        outputs = new FirmOutputs(numbering);
        accountOutputs = new AccountOutputs(numbering);
        names = ClientIds.ofNames(numbering);
    }

    RejectReason set(SetFirmDecoder command, CommandSubject subject) {
        ClientId name = subject.clientId;
        name.read(command.buffer(), command.offset() + SetFirmDecoder.nameEncodingOffset());
        name.setAccount(Accounts.EXCHANGE);
        if (!name.isText()) {
            return RejectReason.INVALID_NAME;
        }
        if (command.maxAccounts() < 0) {
            return RejectReason.INVALID_LIMIT;
        }
        int entry = names.find(name);
        int firmId = entry == ClientIds.NONE ? identity.nextOfFirms() : names.order(entry);
        if (entry == ClientIds.NONE) {
            if (isFull(firmId)) {
                return RejectReason.CAPACITY;
            }
            names.add(name, firmId);
            accounts.openFirm(firmId, capacities.accounts());
        }
        accounts.setMaxAccounts(accounts.find(firmId), command.maxAccounts());
        outputs.set(name, firmId, command.maxAccounts());
        return RejectReason.NULL_VAL;
    }

    RejectReason openAccount(OpenFirmAccountDecoder command, CommandSubject subject) {
        subject.set(command.firmId(), 0, 0);
        ClientId name = subject.clientId;
        name.read(command.buffer(), command.offset() + OpenFirmAccountDecoder.nameEncodingOffset());
        int firm = accounts.find(command.firmId());
        int accountId = identity.nextOfFirms();
        RejectReason reason =
                command.blockRaw() > Flag.YES.value() ? RejectReason.MALFORMED : checkNew(firm, name, accountId);
        if (reason == RejectReason.NULL_VAL) {
            names.add(name, accountId);
            accounts.open(accountId, capacities.accounts());
            accountOutputs.opened(accountId);
            int account = accounts.find(accountId);
            accounts.join(account, firm, command.block() == Flag.YES);
            outputs.joined(name, accountId, command.block());
            accounts.setKyc(account, Kyc.VERIFIED, numbering.outputNumber + 1);
            accountOutputs.kycChanged(accountId, Kyc.VERIFIED);
        }
        return reason;
    }

    /** Visits all firms and their accounts, oldest first. */
    public void visit(ExchangeStateVisitor visitor) {
        for (int entry = 0; entry < names.end(); entry++) {
            int id = names.order(entry);
            int account = accounts.find(id);
            if (accounts.isFirm(account)) {
                visitor.firm(id, names.text(entry), accounts.maxAccounts(account));
            } else {
                visitor.firmAccount(id, names.account(entry), names.text(entry), accounts.isBlock(account));
            }
        }
    }

    /** Saves or loads the names. */
    public void transfer(Snapshot snapshot) {
        names.transfer(snapshot);
    }

    private RejectReason checkNew(int firm, ClientId name, int accountId) {
        if (!accounts.isFirm(firm)) {
            return RejectReason.UNKNOWN_FIRM;
        }
        if (!name.isText()) {
            return RejectReason.INVALID_NAME;
        }
        if (names.find(name) != ClientIds.NONE) {
            return RejectReason.ACCOUNT_EXISTS;
        }
        if (!accounts.hasRoom(firm)) {
            return RejectReason.FIRM_MAX_ACCOUNTS;
        }
        if (isFull(accountId)) {
            return RejectReason.CAPACITY;
        }
        boolean admitted = Shares.admits(
                accounts.accountsOf(firm), accounts.ledger().accounts(), capacities.accounts(), Shares.GRANTED);
        return admitted ? RejectReason.NULL_VAL : RejectReason.SHARE_USED;
    }

    private boolean isFull(int number) {
        return number > Ledger.MAX_ACCOUNT_ID || accounts.ledger().accounts() >= capacities.accounts();
    }
}
