package dev.bourse.gateway.access;

import static dev.bourse.gateway.access.Scope.CREDENTIALS;
import static dev.bourse.gateway.access.Scope.OPERATE;
import static dev.bourse.gateway.access.Scope.READ;
import static dev.bourse.gateway.access.Scope.TRADE;
import static dev.bourse.platform.access.Role.AUDITOR;
import static dev.bourse.platform.access.Role.OPERATOR;
import static dev.bourse.platform.access.Role.PUBLIC;
import static dev.bourse.platform.access.Role.TRADER;

import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The calls of the gateway, and the roles that may make them. This is the only such table. A call of the contract that
 * is missing here cannot be routed, and a call without a role is always rejected. An API key also needs the call's
 * scope.
 */
public enum Call {
    CONTRACT("contract", READ, PUBLIC, TRADER, OPERATOR, AUDITOR),
    TIME("time", READ, PUBLIC, TRADER, OPERATOR, AUDITOR),
    REGISTER("register", CREDENTIALS, PUBLIC),
    DEMO("demo", CREDENTIALS, PUBLIC),
    NAME_DEMO("nameDemo", CREDENTIALS, TRADER),
    LOG_IN("logIn", CREDENTIALS, PUBLIC),
    REFRESH("refresh", CREDENTIALS, PUBLIC),
    LOG_OUT("logOut", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    ENDED_SESSIONS("endedSessions", READ, PUBLIC, TRADER, OPERATOR, AUDITOR),
    CHANGE_PASSWORD("changePassword", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    SECOND_FACTOR("secondFactor", READ, TRADER, OPERATOR, AUDITOR),
    ENROL_SECOND_FACTOR("enrolSecondFactor", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    CONFIRM_SECOND_FACTOR("confirmSecondFactor", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    REMOVE_SECOND_FACTOR("removeSecondFactor", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    RENEW_RECOVERY_CODES("renewRecoveryCodes", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    CREATE_KEY("createKey", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    KEYS("keys", READ, TRADER, OPERATOR, AUDITOR),
    REVOKE_KEY("revokeKey", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    PREFERENCES("preferences", READ, TRADER, OPERATOR, AUDITOR),
    PREFERENCE("preference", READ, TRADER, OPERATOR, AUDITOR),
    SAVE_PREFERENCE("savePreference", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    MERGE_PREFERENCE("mergePreference", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    DELETE_PREFERENCE("deletePreference", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    ALERTS("alerts", READ, TRADER, OPERATOR, AUDITOR),
    SET_ALERT("setAlert", TRADE, TRADER, OPERATOR, AUDITOR),
    DELETE_ALERT("deleteAlert", TRADE, TRADER, OPERATOR, AUDITOR),
    MARK_FIRINGS_SEEN("markFiringsSeen", TRADE, TRADER, OPERATOR, AUDITOR),
    SET_WEBHOOK("setWebhook", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    DELETE_WEBHOOK("deleteWebhook", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    TEST_WEBHOOK("testWebhook", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    CREATE_USER("createUser", CREDENTIALS, OPERATOR),
    USERS("users", READ, OPERATOR, AUDITOR),
    USER("user", READ, OPERATOR, AUDITOR),
    CHANGE_USER("changeUser", CREDENTIALS, OPERATOR),
    CHANGE_ROLE("changeRole", CREDENTIALS, OPERATOR),
    ATTACH_ACCOUNT("attachAccount", CREDENTIALS, OPERATOR),
    DETACH_ACCOUNT("detachAccount", CREDENTIALS, OPERATOR),
    UNATTACHED_ACCOUNTS("unattachedAccounts", READ, OPERATOR, AUDITOR),
    RESET_PASSWORD("resetPassword", CREDENTIALS, OPERATOR),
    RESET_SECOND_FACTOR("resetSecondFactor", CREDENTIALS, OPERATOR),
    END_SESSIONS("endSessions", CREDENTIALS, OPERATOR),
    REVOKE_USER_KEY("revokeUserKey", CREDENTIALS, OPERATOR),
    PROPOSE("propose", OPERATE, OPERATOR),
    PROPOSALS("proposals", READ, OPERATOR, AUDITOR),
    APPROVE_PROPOSAL("approveProposal", CREDENTIALS, OPERATOR),
    REFUSE_PROPOSAL("refuseProposal", OPERATE, OPERATOR),
    AUDIT("audit", READ, OPERATOR, AUDITOR),
    RECORD_READ("recordRead", CREDENTIALS, TRADER, OPERATOR, AUDITOR),
    CHECK_AUDIT("checkAudit", READ, OPERATOR, AUDITOR),
    CONFIGURATION("configuration", READ, OPERATOR, AUDITOR),
    CONFIGURATION_HISTORY("configurationHistory", READ, OPERATOR, AUDITOR),
    CHANGE_CONFIGURATION("changeConfiguration", OPERATE, OPERATOR),
    DEPLOY_SCAN("deployScan", OPERATE, OPERATOR),

    OVERVIEW("overview", READ, OPERATOR, AUDITOR),
    RESTRICTED_ACCOUNTS("restrictedAccounts", READ, OPERATOR, AUDITOR),
    FIX_SESSIONS("fixSessions", READ, OPERATOR, AUDITOR),
    LOG_OUT_FIX_SESSION("logOutFixSession", OPERATE, OPERATOR),
    SYSTEM("system", READ, OPERATOR, AUDITOR),
    QUEUES("queues", READ, OPERATOR, AUDITOR),
    LATENCY("latency", READ, TRADER, OPERATOR, AUDITOR),
    BURSTS("bursts", READ, OPERATOR, AUDITOR),
    BREACHES("breaches", READ, OPERATOR, AUDITOR),
    BREACH("breach", READ, OPERATOR, AUDITOR),
    KILLS("kills", READ, OPERATOR, AUDITOR),
    KILL_PROCESS("killProcess", OPERATE, OPERATOR),

    PLACE_ORDER("placeOrder", TRADE, TRADER),
    PREVIEW_ORDER("previewOrder", TRADE, TRADER),
    ORDER_BATCH("orderBatch", TRADE, TRADER),
    CANCEL_AFTER("cancelAfter", TRADE, TRADER),
    REPLACE_ORDER("replaceOrder", TRADE, TRADER),
    CANCEL_ORDER("cancelOrder", TRADE, TRADER),
    CANCEL_ORDERS("cancelOrders", TRADE, TRADER),
    CANCEL_ALL("cancelAll", TRADE, TRADER),
    ORDER("order", READ, TRADER, AUDITOR),
    ORDERS("orders", READ, TRADER, AUDITOR),
    EXECUTIONS("executions", READ, TRADER, AUDITOR),
    EVENTS("events", READ, TRADER),

    GLOBAL_BOOK("globalBook", READ, TRADER, OPERATOR, AUDITOR),
    PLACE_PARENT("placeParentOrder", TRADE, TRADER),
    CHANGE_PARENT("changeParentOrder", TRADE, TRADER),
    CANCEL_PARENT("cancelParentOrder", TRADE, TRADER),
    CANCEL_PARENTS("cancelParentOrders", TRADE, TRADER),
    PARENT("parentOrder", READ, TRADER, OPERATOR, AUDITOR),
    PARENTS("parentOrders", READ, TRADER, OPERATOR, AUDITOR),
    DECISIONS("routingDecisions", READ, TRADER, OPERATOR, AUDITOR),

    OPEN_ACCOUNT("openAccount", TRADE, TRADER),
    SEND_DOCUMENT("sendDocument", CREDENTIALS, TRADER),
    ACCOUNT("account", READ, TRADER, OPERATOR, AUDITOR),
    POSITIONS("positions", READ, TRADER, OPERATOR, AUDITOR),
    TRANSFERS("transfers", READ, TRADER, OPERATOR, AUDITOR),
    REQUEST_DEPOSIT("requestDeposit", TRADE, TRADER),
    WITHDRAW("withdraw", Scope.WITHDRAW, TRADER),
    CANCEL_TRANSFER("cancelTransfer", Scope.WITHDRAW, TRADER),
    DESTINATIONS("destinations", READ, TRADER, OPERATOR, AUDITOR),
    ADD_DESTINATION("addDestination", CREDENTIALS, TRADER, OPERATOR),
    REMOVE_DESTINATION("removeDestination", CREDENTIALS, TRADER, OPERATOR),
    FREEZE_WITHDRAWALS("freezeWithdrawals", OPERATE, TRADER, OPERATOR),
    FREEZE_MARKET_WITHDRAWALS("freezeMarketWithdrawals", OPERATE, OPERATOR),
    ANSWER_PAYMENT("answerPayment", OPERATE, Role.BANK),
    ANSWER_CHECK("answerCheck", OPERATE, Role.IDENTITY),
    CHECK_DOCUMENT("checkDocument", READ, Role.IDENTITY),
    DEPOSIT("deposit", OPERATE, OPERATOR),
    WITHDRAW_FEES("withdrawFees", OPERATE, OPERATOR),
    CHANGE_TRANSFER("changeTransfer", OPERATE, OPERATOR),
    CORRECT_TRANSFER("correctTransfer", OPERATE, OPERATOR),
    APPROVAL_LIMIT("approvalLimit", READ, OPERATOR, AUDITOR),
    SET_APPROVAL_LIMIT("setApprovalLimit", OPERATE, OPERATOR),

    VERIFICATIONS("verifications", READ, OPERATOR, AUDITOR),
    VERIFICATION("verification", READ, TRADER, OPERATOR, AUDITOR),
    DOCUMENT("document", READ, OPERATOR, AUDITOR),
    VERIFY("verify", OPERATE, OPERATOR),
    KILL_SWITCH("killSwitch", OPERATE, TRADER, OPERATOR),
    ACCOUNT_ORDERS("accountOrders", READ, OPERATOR, AUDITOR),
    CANCEL_ACCOUNT_ORDER("cancelAccountOrder", OPERATE, OPERATOR),
    TRADE_OF_EXECUTION("tradeOfExecution", READ, OPERATOR, AUDITOR),
    CANCEL_TRADE("cancelTrade", OPERATE, OPERATOR),
    CORRECT_TRADE("correctTrade", OPERATE, OPERATOR),
    ACCOUNT_LIMITS("accountLimits", READ, TRADER, OPERATOR, AUDITOR),
    SET_ACCOUNT_LIMITS("setAccountLimits", OPERATE, TRADER, OPERATOR),
    SET_CREDIT_LIMIT("setCreditLimit", OPERATE, OPERATOR),
    SET_MARGIN_TERMS("setMarginTerms", OPERATE, OPERATOR),
    LIQUIDATE("liquidate", OPERATE, OPERATOR),
    LOANS("loans", READ, OPERATOR, AUDITOR),
    CLOSE_ACCOUNT("closeAccount", OPERATE, TRADER, OPERATOR),
    SET_FIRM("setFirm", OPERATE, OPERATOR),
    FIRMS("firms", READ, OPERATOR, AUDITOR),
    ACCOUNTS("accounts", READ, TRADER, OPERATOR, AUDITOR),
    OPEN_FIRM_ACCOUNTS("openFirmAccounts", OPERATE, TRADER, OPERATOR),
    MEMBERS("members", READ, TRADER, OPERATOR, AUDITOR),
    ADD_MEMBER("addMember", CREDENTIALS, TRADER, OPERATOR),
    CHANGE_MEMBER("changeMember", CREDENTIALS, TRADER, OPERATOR),
    MEMBER_AUDIT("memberAudit", READ, TRADER),
    ALLOCATE("allocate", TRADE, TRADER),
    END_GIVE_UP("endGiveUp", TRADE, TRADER),
    ALLOCATIONS("allocations", READ, TRADER, OPERATOR, AUDITOR),

    MARKET("market", READ, PUBLIC, TRADER, OPERATOR, AUDITOR),
    HALT_MARKET("haltMarket", OPERATE, OPERATOR),
    CAPACITIES("capacities", READ, OPERATOR, AUDITOR),
    SET_CAPACITIES("setCapacities", OPERATE, OPERATOR),
    RULES("rules", READ, PUBLIC, TRADER, OPERATOR, AUDITOR),
    SET_LIMITS("setLimits", OPERATE, OPERATOR),
    SET_BOUNDS("setBounds", OPERATE, OPERATOR),
    SET_TICKS("setTicks", OPERATE, OPERATOR),
    SET_FEES("setFees", OPERATE, OPERATOR),
    FEE_SCHEDULE("feeSchedule", READ, TRADER, OPERATOR, AUDITOR),
    SET_FEE_SCHEDULE("setFeeSchedule", OPERATE, OPERATOR),
    REMOVE_FEE_SCHEDULE("removeFeeSchedule", OPERATE, OPERATOR),
    SET_DURATIONS("setDurations", OPERATE, OPERATOR),
    CIRCUIT_BREAKER("circuitBreaker", READ, PUBLIC, TRADER, OPERATOR, AUDITOR),
    SET_CIRCUIT_BREAKER("setCircuitBreaker", OPERATE, OPERATOR),
    SET_INDEX_WEIGHT("setIndexWeight", OPERATE, OPERATOR),
    SET_MATCHING_POLICY("setMatchingPolicy", OPERATE, OPERATOR),
    SET_PRICE_BAND("setPriceBand", OPERATE, OPERATOR),
    HASH_BOOK("hashBook", READ, PUBLIC, TRADER, OPERATOR, AUDITOR),
    CANCEL_INSTRUMENT("cancelInstrument", OPERATE, OPERATOR),
    DELIST("delist", OPERATE, OPERATOR),
    ADD_ASSET("addAsset", OPERATE, OPERATOR),
    ADD_INSTRUMENT("addInstrument", OPERATE, OPERATOR),
    CHANGE_PHASE("changePhase", OPERATE, OPERATOR),
    CORPORATE_ACTIONS("corporateActions", READ, PUBLIC, TRADER, OPERATOR, AUDITOR),
    SCHEDULE_ACTION("scheduleCorporateAction", OPERATE, OPERATOR),
    CANCEL_ACTION("cancelCorporateAction", OPERATE, OPERATOR),
    OVERRIDE_DAY("overrideDay", OPERATE, OPERATOR),
    CALENDAR("calendar", READ, PUBLIC, TRADER, OPERATOR, AUDITOR),
    ASSETS("assets", READ, PUBLIC, TRADER, OPERATOR, AUDITOR),
    INSTRUMENTS("instruments", READ, PUBLIC, TRADER, OPERATOR, AUDITOR);

    private static final Map<String, Call> BY_OPERATION =
            Arrays.stream(values()).collect(Collectors.toMap(Call::operation, call -> call));

    private final String operation;
    private final Scope scope;
    /** One bit for each role. */
    private final int roles;

    Call(String operation, Scope scope, Role... roles) {
        this.operation = operation;
        this.scope = scope;
        this.roles = Arrays.stream(roles).mapToInt(role -> 1 << role.ordinal()).sum();
    }

    /** The call's operation in the contract, and its name in the documentation. */
    public String operation() {
        return operation;
    }

    /** The call for an operation, empty if the gateway has none. */
    public static Optional<Call> of(String operation) {
        return Optional.ofNullable(BY_OPERATION.get(operation));
    }

    /** The scope that an API key needs for the call. */
    public Scope scope() {
        return scope;
    }

    /**
     * Returns true if the call cancels orders, or stops trading or withdrawals. Such calls have reserves that no other
     * call can use up.
     */
    public boolean cancels() {
        return switch (this) {
            case CANCEL_ORDER,
                    CANCEL_ORDERS,
                    CANCEL_ALL,
                    CANCEL_AFTER,
                    CANCEL_PARENT,
                    CANCEL_PARENTS,
                    CANCEL_ACCOUNT_ORDER,
                    CANCEL_INSTRUMENT,
                    KILL_SWITCH,
                    FREEZE_WITHDRAWALS,
                    FREEZE_MARKET_WITHDRAWALS,
                    HALT_MARKET -> true;
            default -> false;
        };
    }

    /**
     * Returns true for cancels and for calls that lock an attacker out. They pass even if the attacker has used up the
     * rate limit.
     */
    public boolean isProtective() {
        return switch (this) {
            case LOG_OUT, CHANGE_PASSWORD, REVOKE_KEY, CANCEL_TRANSFER, END_SESSIONS, REVOKE_USER_KEY, CHANGE_USER ->
                true;
            default -> cancels();
        };
    }

    /**
     * Returns true if the call has its own rate limit instead of the limit of the client's address. Such calls carry no
     * access token, so other clients at the same address could otherwise use up the user's limit.
     */
    public boolean limitsItself() {
        return this == LOG_IN || this == REFRESH;
    }

    /** As {@link #cancels()}, and also true for a batch of nothing but cancels. The body need not be valid. */
    public boolean cancels(Map<?, ?> body) {
        return this == ORDER_BATCH
                ? body.get("commands") instanceof List<?> commands
                        && commands.stream()
                                .allMatch(
                                        command -> command instanceof Map<?, ?> fields && fields.containsKey("cancel"))
                : cancels();
    }

    /** Returns true if the role may make the call. */
    public boolean allows(Role role) {
        return (roles & (1 << role.ordinal())) != 0;
    }

    /** The roles that may make the call. */
    public List<Role> roles() {
        return Arrays.stream(Role.values()).filter(this::allows).toList();
    }

    /** Returns true if the caller may make the call, by role and scope. */
    public boolean admits(Principal principal) {
        return allows(principal.role()) && principal.scopes().contains(scope);
    }

    /** Rejects callers that may not make the call, with 401 if they are not authenticated and with 403 otherwise. */
    public void check(Principal principal) {
        if (allows(principal.role())) {
            checkScope(principal);
            return;
        }
        if (principal.role() == PUBLIC) {
            throw Problem.of(ErrorCode.NOT_AUTHENTICATED, "This endpoint requires a session or a signed request")
                    .field("Authorization");
        }
        throw Problem.of(
                ErrorCode.NOT_ALLOWED,
                "The " + principal.role().wireName() + " role cannot use this endpoint, which requires one of "
                        + roles().stream().map(Role::wireName).toList());
    }

    private void checkScope(Principal principal) {
        if (!principal.scopes().contains(scope)) {
            throw Problem.of(
                            ErrorCode.SCOPE_MISSING,
                            scope == CREDENTIALS
                                    ? "API keys cannot use this endpoint. Log in with a password"
                                    : "The API key does not have the scope " + scope.wireName())
                    .field("Bourse-Key");
        }
        if (scope == TRADE && !principal.limits().isNone() && !obeysKeyLimits()) {
            throw Problem.of(
                            ErrorCode.KEY_RESTRICTED, "An API key with limits may only place, change and cancel orders")
                    .field("Bourse-Key");
        }
    }

    /**
     * Keys with limits cannot make a new call until it is listed here. An allocation, for example, gives trades away.
     */
    private boolean obeysKeyLimits() {
        return switch (this) {
            case PLACE_ORDER, PREVIEW_ORDER, ORDER_BATCH, REPLACE_ORDER, PLACE_PARENT, CHANGE_PARENT -> true;
            case CANCEL_AFTER, CANCEL_ORDER, CANCEL_ORDERS, CANCEL_ALL, CANCEL_PARENT, CANCEL_PARENTS -> true;
            default -> false;
        };
    }
}
