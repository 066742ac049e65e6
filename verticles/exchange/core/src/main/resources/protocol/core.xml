<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   xmlns:bourse="urn:bourse:generator"
                   package="dev.bourse.exchange.protocol"
                   id="20"
                   version="5"
                   semanticVersion="0.2"
                   description="Commands to the exchange core and its numbered outputs"
                   byteOrder="littleEndian">
    <types>
        <composite name="messageHeader" description="Header of every message">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <type name="Symbol" primitiveType="char" length="16" characterEncoding="US-ASCII" description="Padded with zero bytes"/>
        <type name="FreeText" primitiveType="char" length="36" characterEncoding="US-ASCII" description="Up to 36 printable characters, padded with zero bytes. Only zero bytes mean no value"/>
        <type name="OptionalInt" primitiveType="int32" presence="optional" description="The smallest int32 means no value. 0 is a value"/>
        <type name="OptionalLong" primitiveType="int64" presence="optional" description="The smallest int64 means no value. 0 is a value"/>
        <type name="FieldName" primitiveType="char" length="24" characterEncoding="US-ASCII" description="Name of a field of an order in the APIs, padded with zero bytes"/>
        <type name="CalendarName" primitiveType="char" length="32" characterEncoding="US-ASCII" description="Padded with zero bytes"/>
        <type name="Reason" primitiveType="char" length="80" characterEncoding="US-ASCII" description="Text of an operator, padded with zero bytes"/>
        <type name="TickColumn" primitiveType="int32" length="20" description="A number for each price range of a tick table, followed by zeros"/>
        <type name="SessionWords" primitiveType="int64" length="25" description="Bytes that only FIX processes understand"/>
        <type name="Padding4" primitiveType="uint8" length="4" description="Zero bytes for alignment"/>
        <type name="Padding7" primitiveType="uint8" length="7" description="Zero bytes for alignment"/>
        <enum name="Side" encodingType="uint8">
            <validValue name="BUY">0</validValue>
            <validValue name="SELL">1</validValue>
        </enum>
        <enum name="OrderType" encodingType="uint8">
            <validValue name="LIMIT" description="Trades at its price or better">0</validValue>
            <validValue name="MARKET" description="Trades at any price inside the collar, or at the price of an auction">1</validValue>
            <validValue name="STOP" description="Becomes a market order after a trade at its stop price or beyond. A buy also has a maximum price">2</validValue>
            <validValue name="STOP_LIMIT" description="Becomes a limit order after a trade at its stop price or beyond">3</validValue>
        </enum>
        <enum name="TimeInForce" encodingType="uint8">
            <validValue name="GTC" description="Until cancelled">0</validValue>
            <validValue name="DAY" description="Until the day ends or the instrument closes">1</validValue>
            <validValue name="GTD" description="Until expireTime">2</validValue>
            <validValue name="IOC" description="Trades immediately, and the rest is cancelled">3</validValue>
            <validValue name="FOK" description="Trades immediately and in full, or is rejected">4</validValue>
            <validValue name="FOK_BUDGET" description="Trades immediately and in full, or is rejected. The limit is a budget: a buy costs at most its funds, and a sell yields at least its funds">5</validValue>
            <validValue name="OPG" description="At the opening: only in the next opening auction. Since version 3">6</validValue>
            <validValue name="CLS" description="At the close: only in the closing auction of the day. Since version 3">7</validValue>
            <validValue name="GFA" description="Good for auctions: only in the auctions of the day. Since version 3">8</validValue>
        </enum>
        <enum name="SessionResult" encodingType="uint8">
            <validValue name="CLAIMED" description="The sender has the session">0</validValue>
            <validValue name="STORED" description="An entry is complete">1</validValue>
            <validValue name="RECEIVED" description="A long entry has made progress">2</validValue>
            <validValue name="FENCED" description="The epoch is not that of the last claim">3</validValue>
            <validValue name="GAP" description="An earlier part is missing">4</validValue>
            <validValue name="FULL" description="The user has used up its share of the memory for sessions">5</validValue>
            <validValue name="TOO_MANY" description="The user has all sessions that it may have">6</validValue>
            <validValue name="IMPORT_DUE" description="The sessions of version 2 have to be imported first">7</validValue>
            <validValue name="IMPORTED" description="The session needs no import">8</validValue>
        </enum>
        <enum name="FeeAsset" encodingType="uint8" description="The asset in which the orders of an instrument pay their fees">
            <validValue name="QUOTE">0</validValue>
            <validValue name="RECEIVED" description="A buy pays in the base asset, and a sell in the quote asset">1</validValue>
        </enum>
        <enum name="MatchingPolicy" encodingType="uint8">
            <validValue name="PRICE_TIME">0</validValue>
            <validValue name="PRO_RATA">1</validValue>
            <validValue name="PRICE_SIZE_TIME">2</validValue>
        </enum>
        <enum name="SelfTradePrevention" encodingType="uint8">
            <validValue name="NONE">0</validValue>
            <validValue name="CANCEL_RESTING">1</validValue>
            <validValue name="CANCEL_INCOMING">2</validValue>
            <validValue name="CANCEL_BOTH">3</validValue>
        </enum>
        <enum name="SelfTradeScope" encodingType="uint8" description="Whose orders count as an order's own for self-trade prevention">
            <validValue name="ACCOUNT" description="Those of its account">0</validValue>
            <validValue name="FIRM" description="Also those of the other accounts of its firm that have this scope">1</validValue>
        </enum>
        <enum name="Sides" encodingType="uint8" description="The orders that a mass cancel takes">
            <validValue name="BOTH">0</validValue>
            <validValue name="BUY">1</validValue>
            <validValue name="SELL">2</validValue>
        </enum>
        <enum name="Phase" encodingType="uint8">
            <validValue name="PRE_OPEN" description="Orders are collected and not matched">0</validValue>
            <validValue name="OPENING_AUCTION" description="Orders are collected, with an indicative price">1</validValue>
            <validValue name="CONTINUOUS" description="Orders are matched on arrival">2</validValue>
            <validValue name="HALTED" description="New orders are rejected, except with queueOrders. Orders can still be cancelled and reduced">3</validValue>
            <validValue name="CLOSING_AUCTION" description="Orders are collected, with an indicative price">4</validValue>
            <validValue name="CLOSED" description="New orders are rejected, except with queueOrders, and DAY orders have been cancelled. Other orders can still be cancelled and reduced">5</validValue>
            <validValue name="VOLATILITY_AUCTION" description="Orders are collected for a while, because a trade would have been outside the price band">6</validValue>
            <validValue name="REOPENING_AUCTION" description="Orders are collected for a while after a halt">7</validValue>
        </enum>
        <enum name="DayOverride" encodingType="uint8" description="Change of a market's trading day by an operator">
            <validValue name="OPEN" description="Opens the market now">0</validValue>
            <validValue name="CLOSE" description="Closes the market now and for the rest of the day">1</validValue>
            <validValue name="EXTEND" description="Closes the market later, with its closing auction">2</validValue>
            <validValue name="HOLIDAY" description="Keeps the market closed on the date">3</validValue>
        </enum>
        <enum name="Kyc" encodingType="uint8">
            <validValue name="NONE">0</validValue>
            <validValue name="PENDING">1</validValue>
            <validValue name="VERIFIED" description="The only state in which an account can trade and withdraw">2</validValue>
            <validValue name="REJECTED">3</validValue>
            <validValue name="SUSPENDED">4</validValue>
        </enum>
        <enum name="Flag" encodingType="uint8">
            <validValue name="NO">0</validValue>
            <validValue name="YES">1</validValue>
        </enum>
        <enum name="Store" encodingType="uint8" description="A store outside of the journal that cannot be derived from it">
            <validValue name="USERS" description="The gateway's schema in PostgreSQL">0</validValue>
            <validValue name="FIX" description="The schema of the FIX sessions in PostgreSQL, until version 3">1</validValue>
            <validValue name="CONFIGURATION" description="Redis">2</validValue>
        </enum>
        <enum name="Liquidity" encodingType="uint8">
            <validValue name="MAKER">0</validValue>
            <validValue name="TAKER">1</validValue>
            <validValue name="AUCTION" description="Both sides of a match in an auction, which pay the maker fee">2</validValue>
        </enum>
        <enum name="RejectReason" encodingType="uint8" description="Why a command was rejected">
            <validValue name="MALFORMED" description="The command is too short, an enumeration has an unknown value, or a string has unprintable characters">1</validValue>
            <validValue name="UNKNOWN_TEMPLATE" description="The template ID is not a command of this schema">2</validValue>
            <validValue name="UNKNOWN_VERSION" description="The schema is not this one, or the command uses a field of a version that is not in force">3</validValue>
            <validValue name="UNKNOWN_ACCOUNT" description="The account does not exist">4</validValue>
            <validValue name="ACCOUNT_EXISTS" description="The account number was already used, maybe by an account that is now closed">5</validValue>
            <validValue name="ACCOUNT_ID_OUT_OF_RANGE" description="Account numbers are 1 to 4,194,303. Account 0 belongs to the exchange">6</validValue>
            <validValue name="ACCOUNT_CLOSED" description="The account is closed">7</validValue>
            <validValue name="ACCOUNT_NOT_VERIFIED" description="The account's KYC state is not VERIFIED">8</validValue>
            <validValue name="ACCOUNT_KILLED" description="The account's kill switch is engaged">9</validValue>
            <validValue name="ACCOUNT_NOT_EMPTY" description="An account with a balance cannot be closed">10</validValue>
            <validValue name="ACCOUNT_HAS_ORDERS" description="The account has open orders">11</validValue>
            <validValue name="UNKNOWN_ASSET" description="The asset does not exist">12</validValue>
            <validValue name="ASSET_EXISTS" bourse:field="symbol" description="The asset number or symbol is already used">13</validValue>
            <validValue name="ASSET_ID_OUT_OF_RANGE" description="Asset numbers are 1 to 65,535">14</validValue>
            <validValue name="INVALID_DECIMALS" bourse:field="decimals" description="Decimals are 0 to 18">15</validValue>
            <validValue name="INVALID_SYMBOL" bourse:field="symbol" description="A symbol is 1 to 16 printable ASCII characters without spaces, and does not begin with =, +, - or @">16</validValue>
            <validValue name="INVALID_AMOUNT" bourse:field="amount" description="An amount is 1 or more">17</validValue>
            <validValue name="AMOUNT_OVERFLOW" bourse:field="amount" description="The total of the asset over all accounts would exceed 2^62">18</validValue>
            <validValue name="INSUFFICIENT_FUNDS" description="The available balance does not cover the buy order with its fee, or the withdrawal">19</validValue>
            <validValue name="INSUFFICIENT_SHARES" bourse:field="quantity" description="The available balance does not cover the sell order">20</validValue>
            <validValue name="DUPLICATE_REFERENCE" bourse:field="reference" description="One of the account's latest transfers has the same reference, but another asset, amount, direction or destination">21</validValue>
            <validValue name="UNKNOWN_INSTRUMENT" bourse:field="symbol" description="The instrument does not exist">22</validValue>
            <validValue name="INSTRUMENT_EXISTS" bourse:field="symbol" description="The instrument number or symbol is already used, maybe by a delisted instrument">23</validValue>
            <validValue name="INSTRUMENT_ID_OUT_OF_RANGE" description="Instrument numbers are 1 to 65,535">24</validValue>
            <validValue name="INVALID_INSTRUMENT" description="Base and quote asset must differ, and the units of a lot and of a tick must be 1 or more">25</validValue>
            <validValue name="INVALID_FEE" description="A fee is at most 10,000 basis points, only a maker has a rebate, of at most 100, and a minimum is 0 to 2^62. Fees in the received asset allow no rebate, and need a lot of several base units">26</validValue>
            <validValue name="INVALID_LIMIT" description="A limit is below -1, or a capacity is out of range">27</validValue>
            <validValue name="INVALID_BAND" description="A band or collar must be 0 to 10,000 basis points, and a reference price 1 to 2^62 ticks">28</validValue>
            <validValue name="INVALID_PHASE" bourse:field="phase" description="The instrument is already in this phase">29</validValue>
            <validValue name="PHASE_REFUSES_ORDERS" bourse:field="symbol" description="The instrument is halted or closed">30</validValue>
            <validValue name="PHASE_REFUSES_ORDER_TYPE" bourse:field="orderType" description="Outside continuous trading, only orders that can wait for an auction are accepted">31</validValue>
            <validValue name="INVALID_PRICE" bourse:field="price" description="A limit price must be 1 or more ticks. Orders without a limit must not have a price">32</validValue>
            <validValue name="INVALID_QUANTITY" bourse:field="quantity" description="A quantity must be 1 to 2^40 lots">33</validValue>
            <validValue name="INVALID_STOP_PRICE" bourse:field="stopPrice" description="Stop orders need a stop price of 1 or more ticks. Other orders must not have one">34</validValue>
            <validValue name="INVALID_DISPLAY_QUANTITY" bourse:field="displayQuantity" description="A displayed quantity must be 1 to the quantity of the order. Only orders that can rest can have one">35</validValue>
            <validValue name="INVALID_MINIMUM_QUANTITY" bourse:field="minimumQuantity" description="A minimum quantity must be 1 to the quantity of the order. Stop orders, budget orders and market orders for an amount cannot have one">36</validValue>
            <validValue name="INVALID_TIME_IN_FORCE" bourse:field="timeInForce" description="The order type does not allow the time in force">37</validValue>
            <validValue name="INVALID_EXPIRE_TIME" bourse:field="expireTime" description="GTD orders need an expiry time after the time of the command. IOC orders without a stop price can have one, and other orders must not">38</validValue>
            <validValue name="INVALID_POST_ONLY" bourse:field="postOnly" description="Only limit orders that can rest and have no minimum quantity can be post-only">39</validValue>
            <validValue name="INVALID_FUNDS" bourse:field="funds" description="Funds must be 1 or more. FOK_BUDGET needs them, a market buy can have them, and other orders must not have them">40</validValue>
            <validValue name="INVALID_CLIENT_ORDER_ID" bourse:field="clientOrderId" description="A client order ID is 1 to 36 printable ASCII characters">41</validValue>
            <validValue name="VALUE_OVERFLOW" description="The value of the order with its fee exceeds 2^62">42</validValue>
            <validValue name="DUPLICATE_CLIENT_ORDER_ID" bourse:field="clientOrderId" description="An open order of the account, or one of its latest accepted orders, has the same client order ID">43</validValue>
            <validValue name="UNKNOWN_ORDER" bourse:field="id" description="No open order has the ID">45</validValue>
            <validValue name="NOT_THE_OWNER" bourse:field="id" description="The order belongs to another account">46</validValue>
            <validValue name="NOTHING_TO_REPLACE" description="The command has no value to change">47</validValue>
            <validValue name="WOULD_TRADE" bourse:field="price" description="A post-only order would trade immediately">48</validValue>
            <validValue name="CANNOT_FILL" bourse:field="quantity" description="A fill-or-kill or budget order cannot be filled completely">49</validValue>
            <validValue name="BELOW_MINIMUM_QUANTITY" bourse:field="minimumQuantity" description="Less than the order's minimum quantity can trade immediately">50</validValue>
            <validValue name="MAX_ORDER_QUANTITY" bourse:field="quantity" description="Risk limit: the quantity of the order is too high">51</validValue>
            <validValue name="MAX_ORDER_VALUE" description="Risk limit: the value of the order is too high">52</validValue>
            <validValue name="MAX_POSITION" bourse:field="quantity" description="Risk limit: the owned lots and open buy orders would exceed the maximum position">53</validValue>
            <validValue name="MAX_OPEN_ORDERS" description="Risk limit: the account has reached its maximum number of open orders">54</validValue>
            <validValue name="MAX_DAY_VOLUME" bourse:field="quantity" description="Risk limit: the traded and open lots of the account in the instrument would exceed the maximum of the day">55</validValue>
            <validValue name="PRICE_COLLAR" bourse:field="price" description="Risk limit: the price of a buy is too far above the market price, or that of a sell too far below it">56</validValue>
            <validValue name="ORDER_RATE" description="Risk limit: the account has reached its maximum number of orders in this second">57</validValue>
            <validValue name="CAPACITY" description="The exchange or this side of the book is full, see SetCapacities">58</validValue>
            <validValue name="INVALID_REFERENCE" bourse:field="reference" description="A transfer's reference is 1 to 36 printable ASCII characters">60</validValue>
            <validValue name="TRANSFER_REPEATED" bourse:field="reference" description="The same transfer was already made, or is already in this state. Nothing is done again">61</validValue>
            <validValue name="UNKNOWN_TRANSFER" description="The account has no open or remembered transfer with this reference and ID">62</validValue>
            <validValue name="INVALID_TRANSFER_STATE" bourse:field="status" description="The state of the transfer does not allow the change">63</validValue>
            <validValue name="MAX_OPEN_TRANSFERS" description="The account has 100 open deposits, withdrawals or give-ups">64</validValue>
            <validValue name="ACCOUNT_HAS_TRANSFERS" description="The account has open transfers">65</validValue>
            <validValue name="CHECK_NOT_PENDING" description="The identity check was answered, or replaced by a later one">66</validValue>
            <validValue name="WITHDRAWALS_FROZEN" description="The withdrawals of the account, of its firm or of the whole market are frozen">140</validValue>
            <validValue name="WITHDRAWALS_HALTED" description="No withdrawal is sent while the whole market is halted">141</validValue>
            <validValue name="EXCEEDS_TRANSFER" bourse:field="amount" sinceVersion="3" description="A correction would reverse more than is left of the first transfer, which is in allowed">147</validValue>
            <validValue name="TRANSFER_SENT" bourse:field="status" description="The payment was sent, so it can no longer be refused or cancelled">142</validValue>
            <validValue name="INVALID_ORDER_AMOUNT" bourse:field="amount" description="An amount replaces the quantity and must pay for at least one lot. A market order with an amount cannot be fill-or-kill">67</validValue>
            <validValue name="INVALID_OCO" bourse:field="stopPrice" description="A one-cancels-other order must be able to rest and cannot be an iceberg. Its stop price must be below its price and the last price for a sell, and above them for a buy">68</validValue>
            <validValue name="INVALID_STOP_LIMIT_PRICE" bourse:field="stopLimitPrice" description="The limit of a stop leg must be inside the collar. A one-cancels-other buy needs it">69</validValue>
            <validValue name="INVALID_TRAIL" description="Only stop orders can trail, either by a distance of 1 or more ticks or by 1 to 5,000 basis points">70</validValue>
            <validValue name="INVALID_BRACKET" description="Only a buy or a short sale can have a bracket. Its price must lie between the take-profit price and the stop-loss price">71</validValue>
            <validValue name="STOP_WOULD_TRIGGER" bourse:field="stopPrice" description="The last price, which is in allowed, has reached the stop price, and triggerAtOnce is not set">232</validValue>
            <validValue name="INVALID_TRIGGER_AT_ONCE" bourse:field="triggerAtOnce" description="Only a stop order that waits for its stop price can have triggerAtOnce">233</validValue>
            <validValue name="INVALID_SELF_TRADE_SCOPE" bourse:field="selfTradeScope" description="The scope FIRM needs an account of a firm, and an order with self-trade prevention">234</validValue>
            <validValue name="BRACKET_HAS_EXIT" description="The prices of a bracket cannot change while its exit order is open">235</validValue>
            <validValue name="EXCEEDS_ORDER_AMOUNT" bourse:field="quantity" description="After the change, a buy for an amount could cost more than that amount">236</validValue>
            <validValue name="INVALID_TIMEOUT" description="A timeout is at most one day">72</validValue>
            <validValue name="MAX_CANCEL_TIMERS" description="The account has 64 connections that cancel on disconnect">73</validValue>
            <validValue name="CONNECTION_EXPIRED" description="The cancel timer of the connection has expired">74</validValue>
            <validValue name="MIN_ORDER_VALUE" bourse:field="quantity" description="The open quantity is worth less than the smallest value of an order">120</validValue>
            <validValue name="MIN_DISPLAY_QUANTITY" bourse:field="displayQuantity" description="The peak of the iceberg order is too small for its quantity, or worth less than the smallest value of an order">121</validValue>
            <validValue name="MAX_TRAILING_STOPS" description="The account has reached its maximum number of trailing stops in the instrument">122</validValue>
            <validValue name="MAX_TRADES" bourse:field="quantity" description="The quantity that must trade immediately may need more trades than the budget of a command">123</validValue>
            <validValue name="INVALID_BOUND" description="A bound is outside its range">124</validValue>
            <validValue name="MAX_INSTRUMENT_ORDERS" sinceVersion="3" description="The account has reached the instrument's maxOpenOrders">126</validValue>
            <validValue name="MAX_STOP_ORDERS" sinceVersion="3" description="The account has reached the instrument's maxStopOrders">127</validValue>
            <validValue name="MAX_OCO_ORDERS" sinceVersion="3" description="The account has reached the instrument's maxOcoOrders">128</validValue>
            <validValue name="MAX_ICEBERG_ORDERS" sinceVersion="3" description="The account has reached the instrument's maxIcebergOrders">129</validValue>
            <validValue name="OFF_TICK" description="A price is not a multiple of the step that the tick table has for it. The step is in allowed">184</validValue>
            <validValue name="INVALID_TICKS" description="The ranges of a tick table ascend from 0, and each begins at a multiple of its step and of the step before. The tick divisor is a multiple of the present one, and at most 1,000,000,000">185</validValue>
            <validValue name="TICKS_CHANGED" description="The ticks of the instrument have become finer, and the command does not name the present tick divisor">186</validValue>
            <validValue name="INVALID_MARKET" description="Market numbers are 0 to 255, and the market must exist. SetCalendar creates a market">80</validValue>
            <validValue name="CALENDAR_IN_USE" description="The market already has this calendar">81</validValue>
            <validValue name="TRANSITION_NOT_LATER" description="A transition must be later than all that were scheduled for the market before">82</validValue>
            <validValue name="SCHEDULE_FULL" description="A market can have at most 1,024 scheduled transitions">83</validValue>
            <validValue name="DATE_NOT_SCHEDULED" bourse:field="date" description="The date is over or not scheduled yet">84</validValue>
            <validValue name="INVALID_OVERRIDE" bourse:field="action" description="The market is already in this phase, has already started the day, or cannot close that late">85</validValue>
            <validValue name="MARKET_HALTED" description="The whole market is halted, and phases only change when it is resumed">90</validValue>
            <validValue name="INSTRUMENT_DELISTED" bourse:field="symbol" description="The instrument is permanently delisted">91</validValue>
            <validValue name="INVALID_SPLIT" bourse:field="newShares" sinceVersion="3" description="A split needs two different numbers from 1 to 10,000, and cannot split a quote asset">192</validValue>
            <validValue name="INVALID_DIVIDEND" bourse:field="amount" sinceVersion="3" description="A dividend is above 0 and below the market price">193</validValue>
            <validValue name="INVALID_EX_DATE" bourse:field="exDate" sinceVersion="3" description="The ex-date must be after the present trading date">194</validValue>
            <validValue name="ACTION_NEEDS_PRICE" bourse:field="cashInLieuPrice" sinceVersion="3" description="A split that can leave fractions needs a cash-in-lieu price, or in a simulated market a market price">195</validValue>
            <validValue name="ACTION_REPEATED" bourse:field="exDate" sinceVersion="3" description="The instrument has the same corporate action on this date already">196</validValue>
            <validValue name="UNKNOWN_ACTION" bourse:field="id" sinceVersion="3" description="The corporate action does not exist">197</validValue>
            <validValue name="ACTION_ENDED" bourse:field="id" sinceVersion="3" description="The corporate action is no longer scheduled">198</validValue>
            <validValue name="INVALID_DURATION" sinceVersion="3" description="A duration is outside its range">172</validValue>
            <validValue name="INVALID_CIRCUIT_BREAKER" sinceVersion="3" description="The three levels must rise from 1 to at most 10,000 basis points, a halt lasts 1 to 86,400 seconds, and the cutoff is 0 to 86,400 seconds">173</validValue>
            <validValue name="INVALID_INDEX_MEMBER" bourse:field="weight" sinceVersion="3" description="The index has at most 1,000 instruments of market 0, each with a weight of 1 to 1,000,000">174</validValue>
            <validValue name="UNKNOWN_FIRM" description="The firm does not exist">100</validValue>
            <validValue name="ACCOUNT_IS_FIRM" bourse:field="account" description="The number belongs to a firm, and one of its accounts is needed">101</validValue>
            <validValue name="INVALID_NAME" description="A name is 1 to 36 printable ASCII characters">102</validValue>
            <validValue name="FIRM_KILLED" description="The firm's kill switch is engaged">103</validValue>
            <validValue name="FIRM_MAX_ACCOUNTS" description="The firm has reached its maximum number of accounts">104</validValue>
            <validValue name="FIRM_MAX_ORDER_QUANTITY" bourse:field="quantity" description="The quantity of the order exceeds the firm's limit">105</validValue>
            <validValue name="FIRM_MAX_ORDER_VALUE" description="The value of the order exceeds the firm's limit">106</validValue>
            <validValue name="FIRM_MAX_OPEN_ORDERS" description="The firm has reached its maximum number of open orders">107</validValue>
            <validValue name="FIRM_ORDER_RATE" description="The firm sends too many orders in one second">108</validValue>
            <validValue name="FIRM_MAX_POSITION" bourse:field="quantity" description="The position of all accounts of the firm would exceed its limit">109</validValue>
            <validValue name="FIRM_MAX_DAY_VOLUME" bourse:field="quantity" description="The day's volume of all accounts of the firm would exceed its limit">110</validValue>
            <validValue name="EXCEEDS_UNALLOCATED" bourse:field="quantity" description="The account is no block account, or has less left to allocate">111</validValue>
            <validValue name="INVALID_RECEIVER" bourse:field="receiver" description="Trades go to another account of the firm, or to another firm that picks its account">112</validValue>
            <validValue name="ALLOCATION_REPEATED" description="The same allocation was made before, or has this result already">113</validValue>
            <validValue name="UNKNOWN_ALLOCATION" description="The allocation does not exist, or is no longer stored">114</validValue>
            <validValue name="ALLOCATION_ENDED" description="The give-up is no longer pending">115</validValue>
            <validValue name="INVALID_TRADE" description="The exchange has not made such a trade">204</validValue>
            <validValue name="TRADE_TOO_OLD" description="Only a trade of this trading day or the one before can be cancelled or corrected">205</validValue>
            <validValue name="TRADE_BEFORE_CONVERSION" description="The instrument has had a split, a dividend or a new tick since the trade">206</validValue>
            <validValue name="TRADE_CANCELLED" description="The trade is cancelled, which is final">207</validValue>
            <validValue name="TRADE_REVISED" description="The trade has another revision than the given one">208</validValue>
            <validValue name="AMENDMENT_REPEATED" description="The trade was cancelled or corrected in this way before. Nothing is done again">209</validValue>
            <validValue name="INVALID_CORRECTION" description="A correction needs other terms, with a price above 0 and at most the quantity that was matched">210</validValue>
            <validValue name="TRADE_ALLOCATED" description="The block account has allocated the trade">211</validValue>
            <validValue name="SHARE_USED" description="The account or its firm has used its share of the exchange's capacity">130</validValue>
            <validValue name="CLIENT_ID_RATE" description="The exchange cannot remember more client order IDs of the account or its firm in this second">131</validValue>
            <validValue name="REFERENCE_RATE" description="The exchange cannot remember more references of the account or its firm in this minute">132</validValue>
            <validValue name="KEY_MAX_ORDER_VALUE" bourse:field="quantity" description="The value of the order exceeds the limit of the API key">133</validValue>
            <validValue name="KEY_MAX_DAY_VALUE" bourse:field="quantity" description="The value of the order exceeds what is left of the API key's limit for the day">134</validValue>
            <validValue name="KEY_PRICE_COLLAR" bourse:field="price" description="The price is further from the market price than the API key allows">135</validValue>
            <validValue name="KEY_NEEDS_PRICE" bourse:field="price" description="An API key with a collar needs a market price, and a limit for each stop">136</validValue>
            <validValue name="INVALID_SELL_SHORT" bourse:field="sellShort" description="Only a sell can be a short sale">214</validValue>
            <validValue name="SHORT_SALES_NOT_ALLOWED" bourse:field="sellShort" description="Only an account with a credit limit can sell short">215</validValue>
            <validValue name="CREDIT_LIMIT" bourse:field="quantity" description="The account would borrow more money and shares than its credit limit allows">216</validValue>
            <validValue name="INSUFFICIENT_MARGIN" description="The equity of the account would be less than the initial margin, or an order that reduces a position would cost more than the account has">217</validValue>
            <validValue name="NOTHING_TO_BORROW" bourse:field="quantity" description="The exchange has too few of the shares, or too little money, to lend">218</validValue>
            <validValue name="NO_MARK_PRICE" bourse:field="symbol" description="An instrument can be sold short once it has a reference price, or has traded in three different minutes">219</validValue>
            <validValue name="INVALID_MARGIN_TERMS" description="A margin rate is 0 to 10,000 basis points for a long position and up to 100,000 for a short one, and a maintenance rate is at most its initial rate">220</validValue>
            <validValue name="ACCOUNT_IS_BLOCK" description="A block account trades for others, and gets no credit">221</validValue>
            <validValue name="INVALID_CREDIT_LIMIT" bourse:field="creditLimit" description="A credit limit is at least 0, and less than 2^62 smallest units">222</validValue>
            <validValue name="CURRENCY_IN_USE" bourse:field="asset" description="The currency of an account cannot change while it has borrowed">245</validValue>
            <validValue name="ASSET_LENT" bourse:field="amount" description="The exchange cannot withdraw what it has lent">246</validValue>
            <validValue name="ASSET_MISSING" bourse:field="amount" description="The exchange does not hold enough of the asset to pay this withdrawal">247</validValue>
            <validValue name="NOTHING_TO_LIQUIDATE" description="The account has no position in the instrument, or has borrowed nothing">248</validValue>
            <validValue name="LIQUIDATION_CANNOT_TRADE" bourse:field="price" description="No order can trade immediately within the limit and the price band, or neither the account nor the exchange has the money for it">249</validValue>
            <validValue name="OTHER_KIND_OF_MARKET" description="The market was declared as real and not as simulated, or the other way round">155</validValue>
            <validValue name="INVALID_TIMELINE" description="The number of a timeline is not above the current one or is above 500, or its ID is not above 0">163</validValue>
            <validValue name="OTHER_STORE" description="Another store of this kind belongs to the exchange. Its ID is in allowed">164</validValue>
            <validValue name="STORE_BEHIND" description="The store has less progress than it had before, which is in allowed">165</validValue>
            <validValue name="INVALID_REDUCE_ONLY" bourse:field="reduceOnly" sinceVersion="3" description="An order of this kind cannot be reduce-only">224</validValue>
            <validValue name="EXCEEDS_POSITION" bourse:field="quantity" sinceVersion="3" description="An exit order is larger than its position, which is in allowed">225</validValue>
            <validValue name="POSITION_IN_ORDERS" bourse:field="quantity" sinceVersion="3" description="A reduce-only order cannot wait, and other orders close its position already">226</validValue>
            <validValue name="MAX_EXITS" bourse:field="reduceOnly" sinceVersion="3" description="The position has 100 exit orders">227</validValue>
            <validValue name="PREFUNDED_MARKET" sinceVersion="4" description="Only a simulated market has credit limits, margin terms and short sales">228</validValue>
            <validValue name="LOAN_OUTSTANDING" sinceVersion="4" description="Nothing can leave an account of a real market until it has repaid its loan">229</validValue>
        </enum>
        <enum name="ActionKind" encodingType="uint8" description="Kind of a corporate action">
            <validValue name="SPLIT" description="A split, or a reverse split">0</validValue>
            <validValue name="DIVIDEND" description="A cash dividend in the quote asset">1</validValue>
            <validValue name="SYMBOL_CHANGE" description="The instrument gets another symbol">2</validValue>
        </enum>
        <enum name="ActionState" encodingType="uint8" description="State of a corporate action. All but the first are final">
            <validValue name="SCHEDULED" description="Waits for its date">0</validValue>
            <validValue name="APPLIED" description="Has taken effect">1</validValue>
            <validValue name="CANCELLED" description="An operator has cancelled it">2</validValue>
            <validValue name="FAILED" description="It was no longer possible on its date, and has changed nothing">3</validValue>
        </enum>
        <enum name="AllocationState" encodingType="uint8">
            <validValue name="PENDING" description="The block account holds what it has to deliver">0</validValue>
            <validValue name="BOOKED" description="The receiving account has the trades">1</validValue>
            <validValue name="REFUSED" description="The receiving firm refused the give-up">2</validValue>
            <validValue name="CANCELLED" description="The executing firm took the give-up back">3</validValue>
        </enum>
        <enum name="CancelReason" encodingType="uint8" description="Why the open quantity of an order was cancelled">
            <validValue name="REQUESTED" description="The account cancelled the order">0</validValue>
            <validValue name="UNFILLED" description="An IOC or market order, or an order for an auction, found no further order to trade with">1</validValue>
            <validValue name="EXPIRED" description="The expiry time of the order was reached">2</validValue>
            <validValue name="END_OF_DAY" description="The trading day of the order ended">3</validValue>
            <validValue name="SELF_TRADE" description="The order would have traded with an order of the same account">4</validValue>
            <validValue name="PRICE_BAND" description="The next trade would have been outside the price band, and the order may not rest">5</validValue>
            <validValue name="REPLACED_BELOW_FILLED" description="A replace set the total quantity to the filled quantity or less">6</validValue>
            <validValue name="ACCOUNT" description="All orders of the account were cancelled">7</validValue>
            <validValue name="INSTRUMENT" description="All orders of the instrument were cancelled">8</validValue>
            <validValue name="KILL_SWITCH" description="The kill switch of the account was engaged">9</validValue>
            <validValue name="CORPORATE_ACTION" sinceVersion="3" description="A reverse split, or a split or dividend after which the order would have no valid quantity or price">31</validValue>
            <validValue name="DEAD_MANS_SWITCH" description="The cancel timer of the account expired">10</validValue>
            <validValue name="DISCONNECTED" description="The cancel timer of the connection that placed the order expired">11</validValue>
            <validValue name="LIQUIDATION" description="The account is below its maintenance margin, or an operator has liquidated its position">39</validValue>
            <validValue name="CREDIT_LIMIT" description="An operator has lowered the credit limit of the account">40</validValue>
            <validValue name="INSUFFICIENT_MARGIN" description="When its price was reached, the order would have cost more than the account has">41</validValue>
            <validValue name="TRADE_AMENDED" description="The account had to give back what the order held, because a trade was cancelled or corrected">42</validValue>
            <validValue name="MAX_TRADES" description="An IOC or market order has spent the budget of trades of its command">12</validValue>
            <validValue name="TICK_SIZE" description="The new tick table of the instrument does not allow a price of the order">28</validValue>
            <validValue name="PRICE_COLLAR" description="An order without a limit found no further order to trade with inside the collar">90</validValue>
            <validValue name="POSITION_CLOSED" sinceVersion="3" description="Nothing is left of the position of an exit order">91</validValue>
            <validValue name="EXIT_REACHED" sinceVersion="3" description="The market has reached an exit order, which needs the same part of the position">92</validValue>
        </enum>
        <enum name="MarginState" encodingType="uint8" description="How the equity of an account compares with its maintenance margin">
            <validValue name="NORMAL" description="The account has its maintenance margin">0</validValue>
            <validValue name="MARGIN_CALL" description="It lacks the margin at the market prices but not yet at the mark prices, or owes an asset that has no price">1</validValue>
            <validValue name="LIQUIDATION" description="It lacks the margin at the mark prices, so the exchange closes its positions">2</validValue>
            <validValue name="DEFICIT" description="It is liquidated, and owes more than it has. The negative equity is a loss of the exchange unless the owner pays it">3</validValue>
        </enum>
        <enum name="AdjustmentCause" encodingType="uint8" description="Why a balance changed without an order or a transfer">
            <validValue name="SPLIT" description="The number of shares changed in a split">1</validValue>
            <validValue name="FRACTION" description="Cash for the fraction of a share that a split left. A short position pays it. From version 4, also the shares of an odd lot, followed by their cash">2</validValue>
            <validValue name="DIVIDEND" description="A cash dividend. A short position pays it">3</validValue>
            <validValue name="TRADE_CANCELLED" description="The shares, the value or the fee of a cancelled trade went back">4</validValue>
            <validValue name="TRADE_CORRECTED" description="The difference between a trade and its correction">5</validValue>
        </enum>
        <enum name="TransferType" encodingType="uint8">
            <validValue name="DEPOSIT" description="Adds to an account">1</validValue>
            <validValue name="WITHDRAWAL" description="Takes from an account">2</validValue>
        </enum>
        <enum name="TransferState" encodingType="uint8">
            <validValue name="REQUESTED" description="Waits for approval. The amount of a withdrawal is held">0</validValue>
            <validValue name="APPROVED" description="Waits until the bank claims it">1</validValue>
            <validValue name="PAID" description="The money or shares were paid. This state is final">2</validValue>
            <validValue name="REFUSED" description="An operator has refused it, and the held amount was released. This state is final">3</validValue>
            <validValue name="SENT" description="The bank has claimed it and pays. It can no longer be refused or cancelled">4</validValue>
            <validValue name="CANCELLED" description="Its owner has cancelled it, or an announced deposit has expired. The held amount was released. This state is final">5</validValue>
            <validValue name="FAILED" description="The bank could not pay it, and the held amount was released. This state is final">6</validValue>
        </enum>
    </types>
    <!--
      What has the prefix bourse is for ProtocolGenerator, and changes no byte of a message.

      bourse:parameters of a command lists the fields that a method of CommandWriter takes after the correlation id.
      A comma begins another method.

      bourse:topics of an output says what it changes, or is None. Each topic becomes an interface such as BookListener,
      whose readers must handle all of its outputs.
    -->
    <bourse:topic name="Listing" description="The symbols and units of assets and instruments"/>
    <bourse:topic name="Book" description="The orders that rest in the order books"/>
    <bourse:topic name="Order" description="The terms and the state of open orders"/>
    <bourse:topic name="Trade" description="Trades, and what changes or converts them later"/>
    <bourse:topic name="Balance" description="What each account owns, whether it is held or not"/>
    <bourse:topic name="Account" description="Accounts and firms with their limits and allocations"/>
    <bourse:topic name="Margin" description="The credit of accounts, and the prices and rates by which their margin is calculated"/>
    <bourse:topic name="Status" description="Whether and at which prices instruments can trade now"/>
    <bourse:topic name="Rule" description="The rules and the schedule that operators have set for the market"/>
    <bourse:topic name="Journal" description="The timeline and the version of the journal"/>
    <bourse:topic name="Request" description="The responses to trader requests that do not concern a single open order"/>
    <sbe:message name="OpenAccount" id="1" bourse:parameters="accountId" description="Opens an account with KYC state NONE">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="accountId" id="2" type="int32" description="Number from 1 to 4,194,303 that was never used before. Memory grows with the highest number"/>
    </sbe:message>
    <sbe:message name="ChangeKyc" id="2" bourse:parameters="accountId kyc, accountId kyc checkId" description="Sets an account's identity verification state. PENDING requests a check from the identity service, which responds with the same command">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="checkId" id="2" type="OptionalLong" description="For a response, the number of the KycChanged that requested the check. The response is rejected if the state has changed since. No value sets the state in any case"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="kyc" id="4" type="Kyc" description="New state. SUSPENDED and REJECTED keep open orders, which the kill switch can cancel"/>
    </sbe:message>
    <sbe:message name="CloseAccount" id="3" bourse:parameters="accountId" description="Closes an empty account permanently">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="accountId" id="2" type="int32" description="The account"/>
    </sbe:message>
    <sbe:message name="Deposit" id="4" bourse:parameters="accountId assetId amount reference, accountId assetId amount reference cost" description="Adds money or shares that have arrived to an account's available balance. The transfer is PAID immediately">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="reference" id="2" type="FreeText" description="Reference that the sender chooses. None of the account's remembered transfers may have it"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="amount" id="4" type="int64" description="Amount in the asset's smallest units, 1 or more"/>
        <field name="assetId" id="5" type="int32" description="The asset"/>
        <field name="cost" id="6" type="int64" sinceVersion="3" description="What the deposited shares have cost together, in quote units of the asset's first instrument. 0 if it is not known"/>
    </sbe:message>
    <sbe:message name="Withdraw" id="5" bourse:parameters="accountId assetId amount reference, accountId assetId amount reference destinationId" description="Requests a withdrawal. The amount is held until the transfer has a final state">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="reference" id="2" type="FreeText" description="Reference that the sender chooses. None of the account's remembered transfers may have it"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="amount" id="4" type="int64" description="Amount in the asset's smallest units, 1 or more"/>
        <field name="destinationId" id="6" type="int64" description="Number under which the gateway stores where the amount goes, so that the journal has no personal data. 0 for none"/>
        <field name="assetId" id="5" type="int32" description="The asset"/>
    </sbe:message>
    <sbe:message name="AddAsset" id="6" bourse:parameters="assetId decimals symbol" description="Adds an asset">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="assetId" id="2" type="int32" description="Number of the asset, 1 to 65,535. With 0, the core takes the lowest free one"/>
        <field name="decimals" id="3" type="int32" description="Decimals of the asset. Its smallest unit is 10 to the minus decimals"/>
        <field name="symbol" id="4" type="Symbol" description="Symbol of the asset"/>
    </sbe:message>
    <sbe:message name="AddInstrument" id="7" description="Adds an instrument in phase CLOSED without risk limits. It has a collar of 1,000 and a price band of 2,000 basis points">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="Number of the instrument, 1 to 65,535. With 0, the core takes the lowest free one"/>
        <field name="baseAssetId" id="3" type="int32" description="Asset that is traded"/>
        <field name="quoteAssetId" id="4" type="int32" description="Asset that buyers pay with"/>
        <field name="makerFeeBps" id="5" type="int32" description="Maker fee in basis points of the value, 0 to 10,000"/>
        <field name="takerFeeBps" id="6" type="int32" description="Taker fee in basis points of the value, 0 to 10,000"/>
        <field name="marketId" id="7" type="int32" description="Market whose trading days the instrument follows. The first market is 0"/>
        <field name="lotBaseUnits" id="8" type="int64" description="Smallest units of the base asset in one lot"/>
        <field name="tickQuoteUnits" id="9" type="int64" description="Smallest units of the quote asset that one lot costs at a price of one tick"/>
        <field name="symbol" id="10" type="Symbol" description="Symbol of the instrument"/>
        <field name="tickDivisor" id="11" type="int32" sinceVersion="3" description="Divides tickQuoteUnits, for a tick that is worth a fraction of a unit. Up to 1,000,000,000, and 0 means 1"/>
    </sbe:message>
    <sbe:message name="DeclareMarket" id="50" bourse:parameters="simulated" description="Says whether the money is play money. The first declaration holds for good, and a different one is rejected">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="simulated" id="2" type="Flag" description="YES or NO"/>
    </sbe:message>
    <sbe:message name="BeginTimeline" id="57" bourse:parameters="number timelineId" description="Begins a timeline, before anything that is due. The nodes apply it at the start of a journal and after a restore. Later IDs skip a range, and the withdrawals of a real market are frozen">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="timelineId" id="2" type="int64" description="A random number above 0. That of the first timeline is the ID of the exchange"/>
        <field name="number" id="3" type="int32" description="Number of the timeline, above the current one and at most 500"/>
    </sbe:message>
    <sbe:message name="DeclareStore" id="58" bourse:parameters="kind storeId progress settled replace" description="Says which store outside of the journal belongs to this exchange, and how far it has got. The first declaration names the store. Another store is rejected, and so is one that has gone back, unless a timeline began in between">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="storeId" id="2" type="int64" description="A random number above 0, which the store got when it was created. 0 if it does not exist yet"/>
        <field name="progress" id="3" type="int64" description="A number that grows with the content of the store, 0 or more"/>
        <field name="settled" id="6" type="int64" description="The progress that the exchange remembers, at most the present one. An earlier value lets a replica take over that is a moment behind"/>
        <field name="kind" id="4" type="Store" description="Kind of the store"/>
        <field name="replace" id="5" type="Flag" description="YES if an operator has accepted this store in place of the known one"/>
    </sbe:message>
    <sbe:message name="SetInstrumentLimits" id="8" description="Sets the risk limits of an instrument for every account. 0 means no limit, -1 allows nothing, and no value keeps a limit">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
        <field name="padding" id="3" type="Padding4" description="Zero"/>
        <field name="maxOrderQuantity" id="4" type="OptionalLong" description="Maximum quantity of an order in lots"/>
        <field name="maxOrderValue" id="5" type="OptionalLong" description="Maximum value of an order in quote units, without fee"/>
        <field name="maxPosition" id="6" type="OptionalLong" description="Maximum of owned lots plus open buy orders"/>
        <field name="maxDayVolume" id="7" type="OptionalLong" description="Maximum of traded and open lots of an account in a day"/>
    </sbe:message>
    <sbe:message name="SetBounds" id="30" description="Sets the bounds for the work of commands in an instrument. No value keeps a bound">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="minOrderValue" id="2" type="OptionalLong" description="Smallest value of an order and of the peak of an iceberg order in quote units, 0 for none"/>
        <field name="maxIcebergParts" id="3" type="OptionalInt" description="An iceberg order displays at least its quantity divided by this number, 1 to 1,000"/>
        <field name="maxTrailingStops" id="4" type="OptionalInt" description="Maximum number of trailing stops of an account, 0 to 1,000"/>
        <field name="maxTrades" id="5" type="OptionalInt" description="Budget of trades, triggered stops and moved stops of a command, 10 to 100,000"/>
        <field name="maxRoundOrders" id="6" type="OptionalInt" description="Number of the oldest orders at a price that share an incoming order with pro rata and price-size-time, 1 to 10,000"/>
        <field name="instrumentId" id="7" type="int32" description="The instrument"/>
        <field name="padding" id="8" type="Padding4" description="Zero"/>
        <field name="maxOpenOrders" id="9" type="int32" sinceVersion="3" description="Maximum number of open orders of an account, of which a one-cancels-other order counts as two. 0 keeps it, and -1 removes it"/>
        <field name="maxStopOrders" id="10" type="int32" sinceVersion="3" description="Maximum number of open stop and one-cancels-other orders of an account. 0 keeps it, and -1 removes it"/>
        <field name="maxOcoOrders" id="11" type="int32" sinceVersion="3" description="Maximum number of open one-cancels-other orders of an account. 0 keeps it, and -1 removes it"/>
        <field name="maxIcebergOrders" id="12" type="int32" sinceVersion="3" description="Maximum number of open iceberg orders of an account. 0 keeps it, and -1 removes it"/>
        <field name="exemptMarketOrders" id="13" type="int32" sinceVersion="3" description="1: minOrderValue does not apply to market orders. -1: it does. 0 keeps the rule"/>
        <field name="queueOrders" id="14" type="int32" sinceVersion="3" description="1: the instrument takes orders while it is closed or halted. -1: it does not. 0 keeps the rule"/>
    </sbe:message>
    <sbe:message name="SetTicks" id="221" sinceVersion="3" description="Sets the tick table of an instrument, and can make its ticks finer. Open orders with a price that the table does not allow are cancelled">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
        <field name="tickDivisor" id="3" type="int32" description="The present tick divisor, or a multiple of it for finer ticks. The table counts in the ticks of this divisor"/>
        <field name="steps" id="4" type="TickColumn" description="Step of the prices in each range, in ticks. Without a range, every tick is allowed"/>
        <field name="starts" id="5" type="TickColumn" description="Lowest price of each range, as a number of its steps. The first is 0"/>
    </sbe:message>
    <sbe:message name="SetAccountLimits" id="9" description="Sets the risk limits of an account over all instruments. 0 means no limit, -1 allows nothing, and no value keeps a limit">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="accountId" id="2" type="int32" description="The account"/>
        <field name="maxOpenOrders" id="3" type="OptionalInt" description="Maximum number of open orders. 0 means the general maximum of SetCapacities"/>
        <field name="maxOrdersPerSecond" id="4" type="OptionalInt" description="Maximum number of place and replace commands in a second of the log's time"/>
        <field name="firmId" id="5" type="int32" description="The account's firm to set its limits, or 0 for those of the operator. The stricter of the two counts"/>
        <field name="maxOrderQuantity" id="6" type="OptionalLong" description="Maximum quantity of an order in lots"/>
        <field name="maxOrderValue" id="7" type="OptionalLong" description="Maximum value of an order in quote units, without fee"/>
        <field name="maxPosition" id="8" type="OptionalLong" description="Maximum of owned lots plus open buy orders"/>
        <field name="maxDayVolume" id="9" type="OptionalLong" description="Maximum of traded and open lots of an instrument in a day"/>
        <field name="exempt" id="10" type="Flag" sinceVersion="3" description="YES: from now on, the limits and bounds of instruments do not apply to the account's orders. A sandbox exempts the accounts that make its market"/>
    </sbe:message>
    <sbe:message name="SetCreditLimit" id="249" sinceVersion="3" bourse:parameters="accountId assetId creditLimit" description="Lets an account borrow money and shares. The newest orders that borrow beyond the limit to open a position are cancelled">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="creditLimit" id="2" type="int64" description="The most that the account may borrow in money and shares, in units of its currency"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="assetId" id="4" type="int32" description="The currency in which the account is valued"/>
    </sbe:message>
    <sbe:message name="SetMarginTerms" id="253" sinceVersion="3" description="Sets the margin that positions in an instrument need">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="minimumPerShare" id="2" type="int64" description="Least margin of a whole share that is owed, in quote units"/>
        <field name="instrumentId" id="3" type="int32" description="The instrument"/>
        <field name="initialBps" id="4" type="int32" description="Initial margin of a long position in basis points, at most 10,000"/>
        <field name="maintenanceBps" id="5" type="int32" description="Maintenance margin of a long position in basis points"/>
        <field name="shortInitialBps" id="6" type="int32" description="Initial margin of a short position in basis points, at most 100,000"/>
        <field name="shortMaintenanceBps" id="7" type="int32" description="Maintenance margin of a short position in basis points"/>
    </sbe:message>
    <sbe:message name="Liquidate" id="254" sinceVersion="3" bourse:parameters="accountId instrumentId price tickDivisor" description="Closes the position of an account that has borrowed, as far as it can trade immediately. The result is that of its order">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="price" id="2" type="int64" description="Limit in ticks"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="instrumentId" id="4" type="int32" description="The instrument"/>
        <field name="tickDivisor" id="5" type="int32" description="Tick divisor with which the sender has counted the price"/>
    </sbe:message>
    <sbe:message name="SetFees" id="10" bourse:parameters="instrumentId makerFeeBps takerFeeBps" description="Sets the fees of an instrument for new orders">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
        <field name="makerFeeBps" id="3" type="OptionalInt" description="Maker fee in basis points, 0 to 10,000. No value keeps it"/>
        <field name="takerFeeBps" id="4" type="OptionalInt" description="Taker fee in basis points, 0 to 10,000. No value keeps it"/>
        <field name="makerExtraPpm" id="20" type="int32" sinceVersion="3" description="Millionths of the value that are added to makerFeeBps, for a fraction or a rebate"/>
        <field name="takerExtraPpm" id="21" type="int32" sinceVersion="3" description="Millionths of the value that are added to takerFeeBps"/>
        <field name="setsFeeAsset" id="22" type="Flag" sinceVersion="3" description="NO keeps the asset of the fees"/>
        <field name="feeAsset" id="23" type="FeeAsset" sinceVersion="3" description="Asset of the fees. It must be 0 without setsFeeAsset"/>
    </sbe:message>
    <sbe:message name="SetMatchingPolicy" id="28" bourse:parameters="instrumentId policy" description="Sets the matching policy of an instrument for all further trades. A new instrument has PRICE_TIME">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
        <field name="policy" id="3" type="MatchingPolicy" description="Decides which of the orders at one price trade"/>
    </sbe:message>
    <sbe:message name="SetPriceBands" id="11" bourse:parameters="instrumentId bandBps collarBps referencePrice" description="Sets the price limits of an instrument. The collar limits the prices of single orders, and a trade outside the band starts an auction">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
        <field name="bandBps" id="3" type="OptionalInt" description="Half width of the price band in basis points of the reference price. 0 means no band, and no value keeps it"/>
        <field name="collarBps" id="4" type="OptionalInt" description="Maximum distance of a buy above the market price, and of a sell below it, in basis points. 0 means no collar, and no value keeps it"/>
        <field name="padding" id="5" type="Padding4" description="Zero"/>
        <field name="referencePrice" id="6" type="OptionalLong" description="Centre of the price band in ticks, and the market price until the next trade. No value keeps it"/>
    </sbe:message>
    <sbe:message name="ChangePhase" id="12" bourse:parameters="instrumentId phase" description="Changes the phase of an instrument. A change from an auction to CONTINUOUS or CLOSED first matches the collected orders">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
        <field name="phase" id="3" type="Phase" description="The new phase"/>
        <field name="immediately" id="20" type="Flag" sinceVersion="3" description="YES: continuous trading follows a halt without a reopening auction"/>
    </sbe:message>
    <sbe:message name="PlaceOrder" id="13" description="Places an order">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="clientOrderId" id="2" type="FreeText" description="ID that the account chooses for the order, or no value. None of its open or remembered orders may have it"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="price" id="4" type="OptionalLong" description="Limit in ticks, or the maximum price for a STOP buy. No value for MARKET, FOK_BUDGET and a STOP sell"/>
        <field name="quantity" id="5" type="int64" description="Quantity in lots"/>
        <field name="stopPrice" id="6" type="OptionalLong" description="Stop price in ticks for STOP and STOP_LIMIT, otherwise no value"/>
        <field name="displayQuantity" id="7" type="OptionalLong" description="Maximum displayed quantity of an iceberg order in lots. No value displays everything"/>
        <field name="minimumQuantity" id="8" type="OptionalLong" description="Quantity in lots that must trade immediately, otherwise the order is rejected. No value means no minimum"/>
        <field name="expireTime" id="9" type="OptionalLong" description="Expiry time in microseconds for GTD. For IOC, an optional time from which the order is rejected"/>
        <field name="funds" id="10" type="OptionalLong" description="Amount in quote units. For FOK_BUDGET, the budget without fee. For a MARKET buy, the maximum cost with fee, or no value for the whole available balance. For an auction, the order holds this amount"/>
        <field name="instrumentId" id="11" type="int32" description="The instrument"/>
        <field name="side" id="12" type="Side" description="Buy or sell"/>
        <field name="orderType" id="13" type="OrderType" description="Order type"/>
        <field name="timeInForce" id="14" type="TimeInForce" description="MARKET allows IOC, FOK, OPG, CLS and GFA, STOP and STOP_LIMIT allow GTC, DAY, GTD and IOC, and LIMIT allows all"/>
        <field name="selfTradePrevention" id="15" type="SelfTradePrevention" description="What happens if the order would trade with an order of the same account"/>
        <field name="postOnly" id="16" type="Flag" description="YES: the order is rejected if it would trade immediately"/>
        <field name="padding" id="17" type="Padding7" description="Zero"/>
    </sbe:message>
    <sbe:message name="ReplaceOrder" id="14" description="Changes an open order. The order only keeps its priority if the price stays and the quantity does not grow">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="clientOrderId" id="2" type="FreeText" description="Client order ID of the order if orderId has no value"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="orderId" id="4" type="OptionalLong" description="ID of the order, or no value to use the client order ID"/>
        <field name="price" id="5" type="OptionalLong" description="New limit in ticks. No value keeps it"/>
        <field name="quantity" id="6" type="OptionalLong" description="New total quantity in lots, including the filled quantity. No value keeps it. If it is not above the filled quantity, the order is cancelled"/>
        <field name="stopPrice" id="7" type="OptionalLong" description="New stop price of a waiting stop order or a one-cancels-other order in ticks. No value keeps it"/>
    </sbe:message>
    <sbe:message name="ReplaceOrderWithKey" id="35" description="Changes an open order within the limits of an API key, or changes more than its prices and its quantity. It starts with the fields of ReplaceOrder. In the further fields, 0 changes nothing">
        <field name="correlationId" id="1" type="int64" description="As in ReplaceOrder"/>
        <field name="clientOrderId" id="2" type="FreeText" description="As in ReplaceOrder"/>
        <field name="accountId" id="3" type="int32" description="As in ReplaceOrder"/>
        <field name="orderId" id="4" type="OptionalLong" description="As in ReplaceOrder"/>
        <field name="price" id="5" type="OptionalLong" description="As in ReplaceOrder"/>
        <field name="quantity" id="6" type="OptionalLong" description="As in ReplaceOrder"/>
        <field name="stopPrice" id="7" type="OptionalLong" description="As in ReplaceOrder"/>
        <field name="keyId" id="8" type="int64" description="API key whose limits apply, or 0 for none"/>
        <field name="keyMaxOrderValue" id="9" type="int64" description="The key's maximum value of an order in quote units, or 0"/>
        <field name="keyMaxDayValue" id="10" type="int64" description="The key's maximum value of its trades in a day of UTC and its open orders, in quote units, or 0"/>
        <field name="keyCollarBps" id="11" type="int64" description="The key's maximum distance from the market price in basis points, or 0"/>
        <field name="tickDivisor" id="90" type="int32" sinceVersion="3" description="Tick divisor with which the sender has counted the prices. 0, as in the plain command, stands for the ticks with which the instrument was listed"/>
        <field name="displayQuantity" id="12" type="int64" sinceVersion="3" description="New peak of an iceberg order in lots"/>
        <field name="expireTime" id="13" type="int64" sinceVersion="3" description="New expiry time of a GTD order in microseconds"/>
        <field name="trailingDistance" id="14" type="int64" sinceVersion="3" description="New distance of a trailing stop in ticks"/>
        <field name="trailingBps" id="15" type="int64" sinceVersion="3" description="New distance of a trailing stop in basis points"/>
        <field name="takeProfitPrice" id="16" type="int64" sinceVersion="3" description="Bracket: new limit of the exit order in ticks"/>
        <field name="stopLossPrice" id="17" type="int64" sinceVersion="3" description="Bracket: new stop price of the exit order in ticks"/>
        <field name="stopLossLimitPrice" id="18" type="int64" sinceVersion="3" description="Bracket: new limit of the exit order after its stop price in ticks"/>
        <field name="triggerAtOnce" id="19" type="Flag" sinceVersion="3" description="YES: a stop price that the last price has reached triggers the order, which is otherwise rejected"/>
        <field name="cashOnly" id="60" type="Flag" sinceVersion="3" description="YES: the command is rejected if it would borrow, as it is for a cash account"/>
    </sbe:message>
    <sbe:message name="CancelOrder" id="15" bourse:parameters="accountId orderId, accountId clientOrderId" description="Cancels one order">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="clientOrderId" id="2" type="FreeText" description="Client order ID of the order if orderId has no value"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="orderId" id="4" type="OptionalLong" description="ID of the order, or no value to use the client order ID"/>
    </sbe:message>
    <sbe:message name="CancelAllOfAccount" id="16" bourse:parameters="accountId, accountId instrumentId, accountId instrumentId sides" description="Cancels an account's open orders, newest first">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="accountId" id="2" type="int32" description="The account"/>
        <field name="instrumentId" id="3" type="OptionalInt" description="Instrument whose orders are cancelled, or no value for all instruments"/>
        <field name="sides" id="4" type="Sides" sinceVersion="3" description="BUY or SELL cancels only the orders of that side"/>
    </sbe:message>
    <sbe:message name="CancelAllOfInstrument" id="17" bourse:parameters="instrumentId, instrumentId sides" description="Cancels every open order of an instrument">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
        <field name="sides" id="3" type="Sides" sinceVersion="3" description="BUY or SELL cancels only the orders of that side"/>
    </sbe:message>
    <sbe:message name="SetKillSwitch" id="18" bourse:parameters="accountId engaged" description="Engages or releases the kill switch of an account. Engaging it cancels all orders of the account and blocks new orders and withdrawals">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="accountId" id="2" type="int32" description="The account"/>
        <field name="engaged" id="3" type="Flag" description="YES or NO"/>
    </sbe:message>
    <sbe:message name="Tick" id="19" description="Advances the time. Orders that are due expire, as they do before any other command">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
    </sbe:message>
    <sbe:message name="EndDay" id="20" description="Ends the trading day of all markets now. DAY orders expire and daily volumes restart from zero">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
    </sbe:message>
    <sbe:message name="MarkSnapshot" id="21" bourse:parameters="snapshotId" description="Marks a point in the log at which every replica takes a snapshot">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="snapshotId" id="2" type="int64" description="ID that the sender chooses for the snapshot"/>
    </sbe:message>
    <sbe:message name="OfferVersion" id="55" bourse:parameters="node nodes offered" description="A node says which version of the rules and formats it can apply. When all nodes have offered a newer one within 15 s, the exchange switches to the lowest of them">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="node" id="2" type="int32" description="Number of the node, from 0"/>
        <field name="nodes" id="3" type="int32" description="Number of nodes of the exchange, 1 to 9"/>
        <field name="offered" id="4" type="int32" description="The version, which the header of this command has too"/>
    </sbe:message>
    <sbe:message name="AnnounceDeposit" id="22" bourse:parameters="accountId assetId amount reference, accountId assetId amount reference cost" description="Requests a deposit to a verified account. The amount is added when the transfer is PAID. It expires unless it is SENT within 7 days">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="reference" id="2" type="FreeText" description="Reference that the sender chooses. None of the account's remembered transfers may have it"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="amount" id="4" type="int64" description="Amount in the asset's smallest units, 1 or more"/>
        <field name="assetId" id="5" type="int32" description="The asset"/>
        <field name="cost" id="6" type="int64" sinceVersion="3" description="What the deposited shares have cost together, in quote units of the asset's first instrument. 0 if it is not known"/>
    </sbe:message>
    <sbe:message name="ChangeTransfer" id="23" description="Moves a transfer from REQUESTED by APPROVED and SENT to PAID. Before it is SENT it can become REFUSED or CANCELLED, and once it is APPROVED it can become FAILED">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="reference" id="2" type="FreeText" description="Reference of the transfer"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="transferId" id="4" type="int64" description="ID of the transfer"/>
        <field name="reason" id="5" type="FreeText" description="Reason for the change, or no value"/>
        <field name="state" id="6" type="TransferState" description="New state"/>
        <field name="padding" id="7" type="Padding7" description="Zero"/>
    </sbe:message>
    <sbe:message name="CorrectTransfer" id="24" description="Corrects a transfer that was PAID, with a further transfer that refers to it and is PAID immediately">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="reference" id="2" type="FreeText" description="Reference that the sender chooses. None of the account's remembered transfers may have it"/>
        <field name="accountId" id="3" type="int32" description="The account"/>
        <field name="correctedReference" id="4" type="FreeText" description="Reference of the transfer that is corrected"/>
        <field name="padding" id="5" type="Padding4" description="Zero"/>
        <field name="correctedId" id="6" type="int64" description="ID of the transfer that is corrected"/>
        <field name="amount" id="7" type="int64" description="Amount of the correction in the asset's smallest units, 1 or more"/>
        <field name="transferType" id="8" type="TransferType" description="Whether the correction adds to the account or takes from it"/>
        <field name="unlimited" id="9" type="Flag" sinceVersion="3" description="YES: the correction may reverse more than is left of the transfer. A sandbox sets balances in this way, and the gateway never sends it"/>
    </sbe:message>
    <sbe:message name="SetApprovalLimit" id="25" bourse:parameters="assetId amount" description="Sets the sum of an asset that is approved immediately for each account or firm, in each direction and on each day in UTC. Transfers of account 0 always wait for an operator">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="amount" id="2" type="int64" description="Maximum amount in the asset's smallest units. 0 approves nothing"/>
        <field name="assetId" id="3" type="int32" description="The asset"/>
    </sbe:message>
    <sbe:message name="PlaceOrderWithOptions" id="26" description="Places an order with options, or previews an order. It starts with the fields of PlaceOrder. An option of 0 is not used">
        <field name="correlationId" id="1" type="int64" description="As in PlaceOrder"/>
        <field name="clientOrderId" id="2" type="FreeText" description="As in PlaceOrder"/>
        <field name="accountId" id="3" type="int32" description="As in PlaceOrder"/>
        <field name="price" id="4" type="OptionalLong" description="As in PlaceOrder"/>
        <field name="quantity" id="5" type="int64" description="Quantity in lots, or 0 with an amount"/>
        <field name="stopPrice" id="6" type="OptionalLong" description="As in PlaceOrder"/>
        <field name="displayQuantity" id="7" type="OptionalLong" description="As in PlaceOrder"/>
        <field name="minimumQuantity" id="8" type="OptionalLong" description="As in PlaceOrder"/>
        <field name="expireTime" id="9" type="OptionalLong" description="As in PlaceOrder"/>
        <field name="funds" id="10" type="OptionalLong" description="As in PlaceOrder"/>
        <field name="instrumentId" id="11" type="int32" description="As in PlaceOrder"/>
        <field name="side" id="12" type="Side" description="As in PlaceOrder"/>
        <field name="orderType" id="13" type="OrderType" description="As in PlaceOrder"/>
        <field name="timeInForce" id="14" type="TimeInForce" description="As in PlaceOrder"/>
        <field name="selfTradePrevention" id="15" type="SelfTradePrevention" description="As in PlaceOrder"/>
        <field name="postOnly" id="16" type="Flag" description="As in PlaceOrder"/>
        <field name="padding" id="17" type="Padding7" description="As in PlaceOrder"/>
        <field name="amount" id="18" type="int64" description="Amount in quote units from which the core calculates the quantity"/>
        <field name="ocoStopPrice" id="19" type="int64" description="One-cancels-other: stop price in ticks at which the stop leg replaces the limit leg"/>
        <field name="ocoLimitPrice" id="20" type="int64" description="One-cancels-other: limit of the stop leg in ticks. A buy needs it unless it is an exit"/>
        <field name="trailingDistance" id="21" type="int64" description="Trailing stop: distance from the best traded price in ticks"/>
        <field name="trailingBps" id="22" type="int64" description="Trailing stop: distance from the best traded price in basis points"/>
        <field name="takeProfitPrice" id="23" type="int64" description="Bracket: limit of the exit order in ticks"/>
        <field name="stopLossPrice" id="24" type="int64" description="Bracket: stop price of the exit order in ticks"/>
        <field name="stopLossLimitPrice" id="25" type="int64" description="Bracket: limit of the exit order after its stop price in ticks"/>
        <field name="connectionId" id="26" type="int64" description="Connection whose cancel timer cancels the order"/>
        <field name="dryRun" id="27" type="Flag" description="YES: nothing changes, and the result is Rejected or OrderPreviewed"/>
        <field name="endPadding" id="28" type="Padding7" description="Zero"/>
        <field name="keyId" id="29" type="int64" description="API key whose limits apply, or 0 for none"/>
        <field name="keyMaxOrderValue" id="30" type="int64" description="The key's maximum value of an order in quote units, or 0"/>
        <field name="keyMaxDayValue" id="31" type="int64" description="The key's maximum value of its trades in a day of UTC and its open orders, in quote units, or 0"/>
        <field name="keyCollarBps" id="32" type="int64" description="The key's maximum distance from the market price in basis points, or 0"/>
        <field name="tickDivisor" id="90" type="int32" sinceVersion="3" description="Tick divisor with which the sender has counted the prices. 0, as in the plain command, stands for the ticks with which the instrument was listed"/>
        <field name="sellShort" id="49" type="Flag" sinceVersion="3" description="YES: a sell may sell shares that the account does not have"/>
        <field name="triggerAtOnce" id="33" type="Flag" sinceVersion="3" description="YES: a stop price that the last price has reached triggers the order, which is otherwise rejected"/>
        <field name="selfTradeScope" id="34" type="SelfTradeScope" sinceVersion="3" description="Whose orders self-trade prevention avoids"/>
        <field name="reduceOnly" id="35" type="Flag" sinceVersion="3" description="YES: the order only makes a position smaller, and follows it"/>
        <field name="closePosition" id="36" type="Flag" sinceVersion="3" description="YES: the order is reduce-only, and its quantity is the position that its side closes. The field quantity must be 0"/>
        <field name="cashOnly" id="60" type="Flag" sinceVersion="3" description="YES: the command is rejected if it would borrow, as it is for a cash account"/>
        <field name="activationPrice" id="70" type="int64" sinceVersion="3" description="The stop order is suspended until a trade reaches this price in ticks. Then it triggers, or begins to trail"/>
        <field name="ifTouched" id="71" type="int64" sinceVersion="3" description="1: a sell waits for a trade at its activation price or above, and a buy for one at it or below"/>
        <field name="fixedLimit" id="72" type="int64" sinceVersion="3" description="1: the limit of a trailing stop does not move with its stop price"/>
        <field name="lenient" id="73" type="Flag" sinceVersion="3" description="YES: the client order ID may be that of an order that has ended, and a fill-or-kill order that cannot be filled is accepted and cancelled"/>
    </sbe:message>
    <sbe:message name="SetCancelTimer" id="27" bourse:parameters="accountId connectionId timeout" description="Starts, restarts or removes a timer that cancels the orders of an account, or of one of its connections">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="connectionId" id="2" type="int64" description="ID that the sender chooses for a connection, or 0 for the dead man's switch of the account"/>
        <field name="timeout" id="3" type="OptionalLong" description="Time until the orders are cancelled in microseconds, up to a day. 0 cancels them now, and no value removes the timer"/>
        <field name="accountId" id="4" type="int32" description="The account"/>
        <field name="padding" id="5" type="Padding4" description="Zero"/>
    </sbe:message>
    <sbe:message name="SetFirm" id="60" bourse:parameters="name maxAccounts" description="Creates the firm with this name, or changes it. Its number stands for all its accounts in SetAccountLimits, SetKillSwitch, CancelAllOfAccount and SetCancelTimer">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="name" id="2" type="FreeText" description="Name of the firm"/>
        <field name="maxAccounts" id="3" type="int32" description="Maximum number of accounts that the firm can ever open"/>
    </sbe:message>
    <sbe:message name="OpenFirmAccount" id="61" bourse:parameters="firmId name block" description="Opens a verified account of a firm. The core assigns its number">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="name" id="2" type="FreeText" description="Name of the account, unique in the firm"/>
        <field name="firmId" id="3" type="int32" description="The firm"/>
        <field name="block" id="4" type="Flag" description="Whether the account trades for others and allocates its trades"/>
    </sbe:message>
    <sbe:message name="Allocate" id="62" bourse:parameters="accountId reference instrumentId side quantity receiverId" description="Passes trades of a block account on at their average price">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="reference" id="2" type="FreeText" description="Reference of the allocation, unique in the block account"/>
        <field name="accountId" id="3" type="int32" description="The block account"/>
        <field name="quantity" id="4" type="int64" description="Quantity in lots"/>
        <field name="receiverId" id="5" type="int32" description="An account of the same firm, or another firm for a give-up"/>
        <field name="instrumentId" id="6" type="int32" description="The instrument"/>
        <field name="side" id="7" type="Side" description="Side of the trades"/>
    </sbe:message>
    <sbe:message name="EndGiveUp" id="63" description="Books, refuses or cancels a pending give-up">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="reference" id="2" type="FreeText" description="Reference of the allocation, unique in the block account"/>
        <field name="accountId" id="3" type="int32" description="The block account"/>
        <field name="allocationId" id="4" type="int64" description="ID of the allocation"/>
        <field name="receiverId" id="5" type="int32" description="For BOOKED, an account of the receiving firm"/>
        <field name="state" id="6" type="AllocationState" description="New state"/>
    </sbe:message>
    <sbe:message name="AmendTrade" id="241" sinceVersion="3" description="Cancels or corrects a trade of this trading day or the one before. The core stores no trades, so the sender copies the trade from its two Executed">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="newPrice" id="2" type="int64" description="New price in ticks, or 0 to cancel the trade"/>
        <field name="newQuantity" id="3" type="int64" description="New quantity in lots, at most the one that was matched, or 0 to cancel the trade"/>
        <field name="matchId" id="4" type="int64" description="As in Executed"/>
        <field name="tradeTime" id="5" type="int64" description="Timestamp of Executed"/>
        <field name="price" id="6" type="int64" description="As in Executed, also after a correction"/>
        <field name="quantity" id="7" type="int64" description="As in Executed, also after a correction"/>
        <field name="value" id="8" type="int64" description="As in Executed, also after a correction"/>
        <field name="buyExecutionId" id="9" type="int64" description="Number of the buyer's Executed, plus the offset of its timeline"/>
        <field name="buyOrderId" id="10" type="int64" description="The buyer's order"/>
        <field name="buyFee" id="11" type="int64" description="Fee in the buyer's Executed"/>
        <field name="sellExecutionId" id="12" type="int64" description="Number of the seller's Executed, plus the offset of its timeline"/>
        <field name="sellOrderId" id="13" type="int64" description="The seller's order"/>
        <field name="sellFee" id="14" type="int64" description="Fee in the seller's Executed"/>
        <field name="buyerId" id="15" type="int32" description="The buyer's account"/>
        <field name="sellerId" id="16" type="int32" description="The seller's account"/>
        <field name="instrumentId" id="17" type="int32" description="The instrument"/>
        <field name="revision" id="18" type="int32" description="Number of corrections that the trade has had so far"/>
        <field name="reason" id="19" type="Reason" description="Reason that the operator gives"/>
        <field name="buyLiquidity" id="20" type="Liquidity" description="Liquidity in the buyer's Executed"/>
        <field name="buyBaseFee" id="21" type="int64" description="Fee in base units in the buyer's Executed"/>
    </sbe:message>
    <sbe:message name="ScheduleAction" id="229" sinceVersion="3" description="Schedules a split, a cash dividend or a change of symbol, or lets it take effect now">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="amount" id="2" type="int64" description="Dividend for a lot, or from version 4 the cash-in-lieu price of a pre-split lot, in ten thousandths of a quote unit. Otherwise 0"/>
        <field name="symbol" id="3" type="Symbol" description="New symbol, otherwise only zero bytes"/>
        <field name="newShares" id="4" type="int32" description="A split gives this number of shares for oldShares, 1 to 10,000. Otherwise 0"/>
        <field name="oldShares" id="5" type="int32" description="For a split 1 to 10,000, and not the same as newShares. From version 4, 1,000 for a dividend whose amount is for 1,000 lots. Otherwise 0"/>
        <field name="instrumentId" id="6" type="int32" description="The instrument. A split or a dividend concerns all instruments with its base asset"/>
        <field name="exDate" id="7" type="int32" description="The first trading date with the new terms in days since 1970, after the present one. 0 means now"/>
        <field name="kind" id="8" type="ActionKind" description="Kind of the action"/>
    </sbe:message>
    <sbe:message name="CancelAction" id="230" sinceVersion="3" bourse:parameters="actionId" description="Cancels a corporate action that has not taken effect">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="actionId" id="2" type="int64" description="ID of the action"/>
    </sbe:message>
    <sbe:message name="SetWithdrawalFreeze" id="40" description="Freezes or releases withdrawals. While they are frozen, new ones are rejected, and open ones are neither approved nor sent">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="accountId" id="2" type="OptionalInt" description="The account or firm. No value means the whole market"/>
        <field name="frozen" id="3" type="Flag" description="YES or NO"/>
    </sbe:message>
    <sbe:message name="SetMarketHalt" id="90" bourse:parameters="halted" description="Halts all instruments, or resumes each in the phase that it had or that is now due">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="halted" id="2" type="Flag" description="YES or NO"/>
        <field name="immediately" id="20" type="Flag" sinceVersion="3" description="YES: continuous trading follows a halt without a reopening auction"/>
    </sbe:message>
    <sbe:message name="SeedAuctions" id="206" sinceVersion="3" bourse:parameters="first second" description="Sets the secret from which the random ends of auctions follow. The leader sends it once, and no output has it. Without a secret, auctions end on time">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="first" id="2" type="int64" description="64 random bits"/>
        <field name="second" id="3" type="int64" description="64 more random bits"/>
    </sbe:message>
    <sbe:message name="SetDurations" id="207" sinceVersion="3" description="Sets the durations of the auctions of an instrument that begin from now on. No value keeps a duration">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
        <field name="auctionSeconds" id="3" type="OptionalInt" description="Length of a volatility auction, 1 to 3,600"/>
        <field name="extensionSeconds" id="4" type="OptionalInt" description="Time by which a far price extends an auction, 1 to 3,600"/>
        <field name="reopeningSeconds" id="5" type="OptionalInt" description="Length of the auction after a halt, 0 for none to 3,600"/>
        <field name="randomEndSeconds" id="6" type="OptionalInt" description="Longest random delay of the end of an auction, 0 to 300"/>
        <field name="calmSeconds" id="7" type="OptionalInt" description="Time after a volatility auction in which the band starts no other, 0 to 86,400"/>
    </sbe:message>
    <sbe:message name="SetCircuitBreaker" id="209" sinceVersion="3" description="Sets the levels and times of the circuit breaker. No value keeps a setting">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="level1Bps" id="2" type="OptionalInt" description="Fall of the index in basis points that halts the market for a while, at least 1"/>
        <field name="level2Bps" id="3" type="OptionalInt" description="Greater fall that halts it once more"/>
        <field name="level3Bps" id="4" type="OptionalInt" description="Greatest fall, at most 10,000, which halts it for the rest of the day"/>
        <field name="haltSeconds" id="5" type="OptionalInt" description="Length of the halts of levels 1 and 2, 1 to 86,400"/>
        <field name="cutoffSeconds" id="6" type="OptionalInt" description="Time before the scheduled close from which only level 3 halts, 0 to 86,400"/>
    </sbe:message>
    <sbe:message name="SetIndexMember" id="211" sinceVersion="3" bourse:parameters="instrumentId weight" description="Sets the weight of an instrument of market 0 in the index of the circuit breaker. An index without members halts nothing">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
        <field name="weight" id="3" type="int32" description="1 to 1,000,000, or 0 to remove the instrument"/>
    </sbe:message>
    <sbe:message name="SetFeeSchedule" id="214" sinceVersion="3" description="Sets the fees for new orders of an account, or of the accounts of a firm that have no schedule. They replace the instruments' fees">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="minimum" id="2" type="int64" description="Smallest fee of an order in the asset's smallest units, or 0 for none"/>
        <field name="minimumAssetId" id="3" type="int32" description="Quote asset of the instruments to which the minimum and the fee per share apply, or 0 without both"/>
        <field name="makerPpm" id="4" type="int32" description="Maker fee in millionths of the value, -10,000 to 1,000,000. A negative one is a rebate"/>
        <field name="takerPpm" id="5" type="int32" description="Taker fee in millionths of the value, 0 to 1,000,000"/>
        <field name="accountId" id="6" type="int32" description="The account or firm"/>
        <field name="removed" id="7" type="Flag" description="YES removes the schedule. Its fields must then be 0"/>
        <field name="perShare" id="8" type="int64" description="Further fee for each whole share, in millionths of the asset's smallest unit"/>
    </sbe:message>
    <sbe:message name="HashBook" id="95" bourse:parameters="instrumentId" description="Hashes the best levels of an order book. Changes nothing">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
    </sbe:message>
    <sbe:message name="DelistInstrument" id="91" bourse:parameters="instrumentId" description="Delists an instrument permanently. Its orders are cancelled and it closes. Its number and symbol are not used again">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="instrumentId" id="2" type="int32" description="The instrument"/>
    </sbe:message>

    <sbe:message name="ClaimSession" id="280" sinceVersion="3" description="Takes a FIX session, and creates it if it is new. Earlier claims can no longer write to it">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="owner" id="2" type="int64" description="Hash of the user"/>
        <field name="key" id="3" type="int64" description="Hash of the user and the name of the session"/>
        <field name="importedId" id="4" type="int32" description="0 for a logon. For an import, the ID that the session had in PostgreSQL"/>
        <field name="maxSessions" id="5" type="int32" description="Sessions that the user may have"/>
    </sbe:message>
    <sbe:message name="WriteSession" id="281" sinceVersion="3" description="A part of an entry in the journal of a FIX session. A repeated part has no effect">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="epoch" id="2" type="int64" description="Number of the output that responded to the claim"/>
        <field name="sessionId" id="3" type="int32" description="The session"/>
        <field name="part" id="4" type="int32" description="Parts are numbered from 1 after each claim, and wrap around"/>
        <field name="stream" id="5" type="int32" description="If the part is rejected, the commands of this stream that directly follow it are skipped"/>
        <field name="words" id="6" type="uint8" description="Number of words in data, at most 25"/>
        <field name="published" id="7" type="uint8" description="So many of the first words become an output. The core keeps the others"/>
        <field name="checkpoint" id="8" type="Flag" description="YES if the entry replaces all that the core keeps of the session"/>
        <field name="last" id="9" type="Flag" description="YES if the part completes its entry, which counts only then"/>
        <field name="data" id="10" type="SessionWords" description="The words, followed by zeros"/>
    </sbe:message>
    <sbe:message name="ReadSession" id="282" sinceVersion="3" description="Returns up to 350 of the words that the core keeps of a FIX session. Changes nothing">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="epoch" id="2" type="int64" description="Number of the output that responded to the claim"/>
        <field name="sessionId" id="3" type="int32" description="The session"/>
        <field name="from" id="4" type="int32" description="Index of the first word"/>
    </sbe:message>
    <sbe:message name="ImportSessions" id="283" sinceVersion="3" description="Asks whether the FIX sessions of version 2 are still to be imported. It has an output only if they are">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="done" id="2" type="Flag" description="YES if all of them are imported now"/>
    </sbe:message>
    <sbe:message name="SetCapacities" id="100" description="Sets the maximum numbers of orders, accounts and holdings of the exchange. 0 keeps a maximum">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="orders" id="2" type="int32" description="Open orders of the exchange, up to 16,777,214"/>
        <field name="ordersPerSide" id="3" type="int32" description="Open orders on a side of an instrument, up to 4,194,304"/>
        <field name="ordersPerAccount" id="4" type="int32" description="Open orders of an account that has no limit of its own"/>
        <field name="accounts" id="5" type="int32" description="Accounts, including closed ones that ever had a balance, up to 4,194,303"/>
        <field name="holdings" id="6" type="int32" description="Assets and instruments that accounts ever had, without the first asset of each account, up to 67,108,864"/>
        <field name="idsPerSecond" id="7" type="int32" description="New client order IDs in a second"/>
        <field name="idSeconds" id="8" type="int32" description="Seconds for which each client order ID is remembered, up to 60"/>
        <field name="padding" id="9" type="Padding4" description="Zero"/>
    </sbe:message>
    <sbe:message name="SetCalendar" id="80" bourse:parameters="marketId calendarId name" description="Sets the calendar of a market. Scheduled transitions that have not taken place yet are deleted">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="calendarId" id="2" type="int64" description="ID of the calendar"/>
        <field name="marketId" id="3" type="int32" description="The market, 0 to 255"/>
        <field name="name" id="4" type="CalendarName" description="Name of the calendar"/>
    </sbe:message>
    <sbe:message name="ScheduleTransition" id="81" bourse:parameters="marketId time phase date endsDay" description="Schedules the next transition of a market. If its time has already passed, it takes place immediately">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="time" id="2" type="int64" description="Time in microseconds. It must be later than all transitions that were scheduled before"/>
        <field name="marketId" id="3" type="int32" description="The market"/>
        <field name="date" id="4" type="int32" description="Trading date in days since 1970. If the day ends, this is the date of that day"/>
        <field name="phase" id="5" type="Phase" description="Phase that all instruments of the market enter"/>
        <field name="endsDay" id="6" type="Flag" description="Whether the trading day ends after the phase change"/>
    </sbe:message>
    <sbe:message name="OverrideDay" id="82" bourse:parameters="marketId action date by reason" description="Changes the trading day of a market for an operator">
        <field name="correlationId" id="1" type="int64" description="ID that the sender chooses. Every output of the command contains it"/>
        <field name="by" id="2" type="int64" description="Additional time in microseconds for EXTEND, otherwise 0"/>
        <field name="marketId" id="3" type="int32" description="The market"/>
        <field name="date" id="4" type="int32" description="Date of the HOLIDAY in days since 1970, otherwise 0 for today"/>
        <field name="action" id="5" type="DayOverride" description="Change of the trading day"/>
        <field name="reason" id="6" type="Reason" description="Reason that the operator gives"/>
    </sbe:message>
    <sbe:message name="Rejected" id="101" bourse:topics="Request" description="A command was rejected and changed nothing">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="clientOrderId" id="5" type="FreeText" description="As in the command, or no value"/>
        <field name="accountId" id="6" type="int32" description="As in the command, or 0"/>
        <field name="orderId" id="7" type="int64" description="As in the command, or 0"/>
        <field name="instrumentId" id="8" type="int32" description="As in the command, or 0"/>
        <field name="allowed" id="9" type="int64" description="Allowed value in the units of the command for PRICE_COLLAR, ORDER_RATE and the reasons MAX_... and MIN_..., otherwise 0"/>
        <field name="commandTemplateId" id="10" type="uint16" description="Template ID of the command, or 0 without a complete header"/>
        <field name="reason" id="11" type="RejectReason" description="Reason for the rejection"/>
        <field name="rule" id="12" type="uint8" sinceVersion="3" description="Code of the OrderRule that an order has broken. 0 if the reason stands for one rule only"/>
        <field name="field" id="13" type="FieldName" sinceVersion="3" description="The field that breaks the rule, or no value"/>
        <field name="value" id="14" type="int64" sinceVersion="3" description="The value of that field if the rule depends on it, otherwise 0"/>
        <field name="bound" id="15" type="int64" sinceVersion="3" description="What the rule compares the value with, or 0"/>
    </sbe:message>
    <sbe:message name="AccountOpened" id="102" bourse:topics="Account" description="An account was opened">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="accountId" id="5" type="int32" description="The account"/>
    </sbe:message>
    <sbe:message name="KycChanged" id="103" bourse:topics="Account" description="The verification state of an account was set">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="accountId" id="5" type="int32" description="The account"/>
        <field name="kyc" id="6" type="Kyc" description="New state"/>
    </sbe:message>
    <sbe:message name="AccountClosed" id="104" bourse:topics="Account" description="An account was closed">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="accountId" id="5" type="int32" description="The account"/>
    </sbe:message>
    <sbe:message name="TransferChanged" id="105" bourse:topics="Balance" description="A deposit or a withdrawal was made, or its state changed. The bank claims transfers that become APPROVED, and pays them">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="reference" id="5" type="FreeText" description="Reference of the transfer"/>
        <field name="accountId" id="6" type="int32" description="The account"/>
        <field name="transferId" id="7" type="int64" description="ID of the transfer: the number of its first output, plus the offset of the timeline"/>
        <field name="amount" id="8" type="int64" description="Amount of the transfer in the asset's smallest units"/>
        <field name="available" id="9" type="int64" description="Available balance after the change"/>
        <field name="held" id="10" type="int64" description="Held balance after the change"/>
        <field name="requestTime" id="11" type="int64" description="Time of the transfer's first output in microseconds"/>
        <field name="correctedId" id="12" type="int64" description="ID of the transfer that this one corrects, or 0"/>
        <field name="destinationId" id="17" type="int64" description="Number of the destination of a withdrawal, or 0"/>
        <field name="reason" id="13" type="FreeText" description="Reason for the change, or no value"/>
        <field name="assetId" id="14" type="int32" description="The asset"/>
        <field name="transferType" id="15" type="TransferType" description="Direction of the transfer"/>
        <field name="state" id="16" type="TransferState" description="New state"/>
        <field name="cost" id="18" type="int64" sinceVersion="3" description="What the deposited shares have cost together, in quote units of the asset's first instrument. 0 if it is not known"/>
    </sbe:message>
    <sbe:message name="BalanceAdjusted" id="259" sinceVersion="3" bourse:topics="Balance" description="A balance changed without an order or a transfer">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="accountId" id="5" type="int32" description="The account"/>
        <field name="assetId" id="6" type="int32" description="The asset"/>
        <field name="amount" id="7" type="int64" description="Change of the total in the asset's smallest units, negative for a loss"/>
        <field name="available" id="8" type="int64" description="Available balance after the change"/>
        <field name="held" id="9" type="int64" description="Held balance after the change"/>
        <field name="sourceId" id="10" type="int64" description="ID of the corporate action or of the match, or 0"/>
        <field name="instrumentId" id="11" type="int32" description="The instrument of the cause"/>
        <field name="cause" id="12" type="AdjustmentCause" description="Why the balance changed"/>
    </sbe:message>
    <sbe:message name="AssetAdded" id="106" bourse:topics="Listing" description="An asset was added">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="assetId" id="5" type="int32" description="Number of the asset"/>
        <field name="decimals" id="6" type="int32" description="Decimals of the asset"/>
        <field name="symbol" id="7" type="Symbol" description="Symbol of the asset"/>
    </sbe:message>
    <sbe:message name="InstrumentAdded" id="107" bourse:topics="Listing" description="An instrument was added">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="baseAssetId" id="6" type="int32" description="Asset that is traded"/>
        <field name="quoteAssetId" id="7" type="int32" description="Asset that buyers pay with"/>
        <field name="makerFeeBps" id="8" type="int32" description="Maker fee in basis points"/>
        <field name="takerFeeBps" id="9" type="int32" description="Taker fee in basis points"/>
        <field name="marketId" id="10" type="int32" description="Market whose trading days the instrument follows. The first market is 0"/>
        <field name="lotBaseUnits" id="11" type="int64" description="Smallest units of the base asset in one lot"/>
        <field name="tickQuoteUnits" id="12" type="int64" description="Smallest units of the quote asset that one lot costs at a price of one tick"/>
        <field name="symbol" id="13" type="Symbol" description="Symbol of the instrument"/>
        <field name="tickDivisor" id="14" type="int32" sinceVersion="3" description="Divides tickQuoteUnits, and 0 means 1"/>
    </sbe:message>
    <sbe:message name="InstrumentLimitsSet" id="108" bourse:topics="Rule" description="The risk limits of an instrument were set. 0 means no limit, and -1 allows nothing">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="padding" id="6" type="Padding4" description="Zero"/>
        <field name="maxOrderQuantity" id="7" type="int64" description="Maximum quantity of an order in lots"/>
        <field name="maxOrderValue" id="8" type="int64" description="Maximum value of an order in quote units, without fee"/>
        <field name="maxPosition" id="9" type="int64" description="Maximum of owned lots plus open buy orders"/>
        <field name="maxDayVolume" id="10" type="int64" description="Maximum of traded and open lots of an instrument in a day"/>
        <field name="oldMaxOrderQuantity" id="11" type="int64" description="Value before the command"/>
        <field name="oldMaxOrderValue" id="12" type="int64" description="Value before the command"/>
        <field name="oldMaxPosition" id="13" type="int64" description="Value before the command"/>
        <field name="oldMaxDayVolume" id="14" type="int64" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="BoundsSet" id="130" bourse:topics="Rule" description="The bounds of an instrument were set. Until then, it has the defaults">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="minOrderValue" id="5" type="int64" description="Smallest value of an order and of the peak of an iceberg order in quote units, 0 for none"/>
        <field name="maxIcebergParts" id="6" type="int32" description="An iceberg order displays at least its quantity divided by this number, 1 to 1,000"/>
        <field name="maxTrailingStops" id="7" type="int32" description="Maximum number of trailing stops of an account, 0 to 1,000"/>
        <field name="maxTrades" id="8" type="int32" description="Budget of trades, triggered stops and moved stops of a command, 10 to 100,000"/>
        <field name="maxRoundOrders" id="9" type="int32" description="Number of the oldest orders at a price that share an incoming order with pro rata and price-size-time, 1 to 10,000"/>
        <field name="oldMinOrderValue" id="10" type="int64" description="Value before the command"/>
        <field name="oldMaxIcebergParts" id="11" type="int32" description="Value before the command"/>
        <field name="oldMaxTrailingStops" id="12" type="int32" description="Value before the command"/>
        <field name="oldMaxTrades" id="13" type="int32" description="Value before the command"/>
        <field name="oldMaxRoundOrders" id="14" type="int32" description="Value before the command"/>
        <field name="instrumentId" id="15" type="int32" description="The instrument"/>
        <field name="padding" id="16" type="Padding4" description="Zero"/>
        <field name="maxOpenOrders" id="17" type="int32" sinceVersion="3" description="Maximum number of open orders of an account, of which a one-cancels-other order counts as two, 0 for none"/>
        <field name="maxStopOrders" id="18" type="int32" sinceVersion="3" description="Maximum number of open stop and one-cancels-other orders of an account, 0 for none"/>
        <field name="maxOcoOrders" id="19" type="int32" sinceVersion="3" description="Maximum number of open one-cancels-other orders of an account, 0 for none"/>
        <field name="maxIcebergOrders" id="20" type="int32" sinceVersion="3" description="Maximum number of open iceberg orders of an account, 0 for none"/>
        <field name="exemptMarketOrders" id="21" type="int32" sinceVersion="3" description="1 if minOrderValue does not apply to market orders, otherwise 0"/>
        <field name="oldMaxOpenOrders" id="22" type="int32" sinceVersion="3" description="Value before the command"/>
        <field name="oldMaxStopOrders" id="23" type="int32" sinceVersion="3" description="Value before the command"/>
        <field name="oldMaxOcoOrders" id="24" type="int32" sinceVersion="3" description="Value before the command"/>
        <field name="oldMaxIcebergOrders" id="25" type="int32" sinceVersion="3" description="Value before the command"/>
        <field name="oldExemptMarketOrders" id="26" type="int32" sinceVersion="3" description="Value before the command"/>
        <field name="queueOrders" id="27" type="int32" sinceVersion="3" description="1 if the instrument takes orders while it is closed or halted, otherwise 0"/>
        <field name="oldQueueOrders" id="28" type="int32" sinceVersion="3" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="TicksSet" id="222" sinceVersion="3" bourse:topics="Listing Book Order Trade" description="The tick table of an instrument was set. The cancellations of its orders came before">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="tickDivisor" id="6" type="int32" description="Divides tickQuoteUnits from now on"/>
        <field name="factor" id="7" type="int32" description="New ticks in an earlier one, 1 or more. A reader multiplies all prices of the instrument by it"/>
        <field name="orders" id="8" type="int32" description="Number of cancelled orders"/>
        <field name="steps" id="9" type="TickColumn" description="Step of the prices in each range, in ticks. Without a range, every tick is allowed"/>
        <field name="starts" id="10" type="TickColumn" description="Lowest price of each range, as a number of its steps"/>
        <field name="oldSteps" id="11" type="TickColumn" description="Value before the command, in the earlier ticks"/>
        <field name="oldStarts" id="12" type="TickColumn" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="AccountLimitsSet" id="109" bourse:topics="Account" description="The risk limits of an account were set. 0 means no limit, and -1 allows nothing">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="accountId" id="5" type="int32" description="The account"/>
        <field name="maxOpenOrders" id="6" type="int32" description="Maximum number of open orders. 0 means the general maximum of SetCapacities"/>
        <field name="maxOrdersPerSecond" id="7" type="int32" description="Maximum number of place and replace commands in a second of the log's time"/>
        <field name="oldMaxOpenOrders" id="8" type="int32" description="Value before the command"/>
        <field name="oldMaxOrdersPerSecond" id="9" type="int32" description="Value before the command"/>
        <field name="firmId" id="10" type="int32" description="The account's firm if these are its limits, or 0 for those of the operator"/>
        <field name="maxOrderQuantity" id="11" type="int64" description="Maximum quantity of an order in lots"/>
        <field name="maxOrderValue" id="12" type="int64" description="Maximum value of an order in quote units, without fee"/>
        <field name="maxPosition" id="13" type="int64" description="Maximum of owned lots plus open buy orders"/>
        <field name="maxDayVolume" id="14" type="int64" description="Maximum of traded and open lots of an instrument in a day"/>
        <field name="oldMaxOrderQuantity" id="15" type="int64" description="Value before the command"/>
        <field name="oldMaxOrderValue" id="16" type="int64" description="Value before the command"/>
        <field name="oldMaxPosition" id="17" type="int64" description="Value before the command"/>
        <field name="oldMaxDayVolume" id="18" type="int64" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="CreditLimitSet" id="250" sinceVersion="3" bourse:topics="Margin" description="The credit limit of an account was set. A cash account that has to owe something gets the limit 0">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="creditLimit" id="5" type="int64" description="The most that the account may borrow in money and shares, in units of its currency"/>
        <field name="oldCreditLimit" id="6" type="int64" description="Value before the command"/>
        <field name="accountId" id="7" type="int32" description="The account"/>
        <field name="assetId" id="8" type="int32" description="The currency in which the account is valued"/>
        <field name="oldAssetId" id="9" type="int32" description="Value before the command, or 0 for a cash account"/>
    </sbe:message>
    <sbe:message name="MarginTermsSet" id="255" sinceVersion="3" bourse:topics="Margin" description="The margin terms of an instrument were set">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="minimumPerShare" id="5" type="int64" description="Least margin of a whole share that is owed, in quote units"/>
        <field name="oldMinimumPerShare" id="6" type="int64" description="Value before the command"/>
        <field name="instrumentId" id="7" type="int32" description="The instrument"/>
        <field name="initialBps" id="8" type="int32" description="Initial margin of a long position in basis points, at most 10,000"/>
        <field name="maintenanceBps" id="9" type="int32" description="Maintenance margin of a long position in basis points"/>
        <field name="shortInitialBps" id="10" type="int32" description="Initial margin of a short position in basis points, at most 100,000"/>
        <field name="shortMaintenanceBps" id="11" type="int32" description="Maintenance margin of a short position in basis points"/>
        <field name="oldInitialBps" id="12" type="int32" description="Value before the command"/>
        <field name="oldMaintenanceBps" id="13" type="int32" description="Value before the command"/>
        <field name="oldShortInitialBps" id="14" type="int32" description="Value before the command"/>
        <field name="oldShortMaintenanceBps" id="15" type="int32" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="MarkPriceChanged" id="251" sinceVersion="3" bourse:topics="Margin" description="The prices of an instrument by which margin is calculated. Not written before the first CreditLimitSet, which they precede for all instruments">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="markPrice" id="5" type="int64" description="Median of five recent trades of different minutes in ticks, or 0 for none"/>
        <field name="closingMark" id="6" type="int64" description="Mark price at the end of the last trading day in ticks, or 0 for none"/>
        <field name="marketPrice" id="8" type="int64" description="Price of the last trade, or a later reference price, in ticks, or 0 for none. Each execution changes it too"/>
        <field name="instrumentId" id="7" type="int32" description="The instrument"/>
    </sbe:message>
    <sbe:message name="MarginChanged" id="252" sinceVersion="3" bourse:topics="Margin" description="An account has a new margin state, or its deficit has changed">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="equity" id="5" type="int64" description="Equity in units of the currency: at the market prices for a margin call, and otherwise at the mark prices"/>
        <field name="maintenance" id="6" type="int64" description="Maintenance margin at the same prices"/>
        <field name="accountId" id="7" type="int32" description="The account"/>
        <field name="assetId" id="8" type="int32" description="The currency in which the account is valued"/>
        <field name="state" id="9" type="MarginState" description="The state"/>
    </sbe:message>
    <sbe:message name="FeesSet" id="110" bourse:topics="Rule" description="The fees of an instrument were set">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="makerFeeBps" id="6" type="int32" description="Maker fee in basis points"/>
        <field name="takerFeeBps" id="7" type="int32" description="Taker fee in basis points"/>
        <field name="oldMakerFeeBps" id="8" type="int32" description="Value before the command"/>
        <field name="oldTakerFeeBps" id="9" type="int32" description="Value before the command"/>
        <field name="makerExtraPpm" id="20" type="int32" sinceVersion="3" description="Millionths of the value that are added to makerFeeBps, for a fraction or a rebate"/>
        <field name="takerExtraPpm" id="21" type="int32" sinceVersion="3" description="Millionths of the value that are added to takerFeeBps"/>
        <field name="oldMakerExtraPpm" id="22" type="int32" sinceVersion="3" description="Value before the command"/>
        <field name="oldTakerExtraPpm" id="23" type="int32" sinceVersion="3" description="Value before the command"/>
        <field name="feeAsset" id="24" type="FeeAsset" sinceVersion="3" description="Asset of the fees"/>
        <field name="oldFeeAsset" id="25" type="FeeAsset" sinceVersion="3" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="MatchingPolicySet" id="129" bourse:topics="Rule" description="The matching policy of an instrument was set">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="policy" id="6" type="MatchingPolicy" description="Decides which of the orders at one price trade"/>
        <field name="oldPolicy" id="7" type="MatchingPolicy" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="PriceBandsSet" id="111" bourse:topics="Status Rule" description="The collar, price band or reference price of an instrument changed. The cause is a command, the first trade, an auction or a new day">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="bandBps" id="6" type="int32" description="Half width of the price band in basis points"/>
        <field name="collarBps" id="7" type="int32" description="Half width of the collar in basis points"/>
        <field name="oldBandBps" id="8" type="int32" description="Value before the command"/>
        <field name="oldCollarBps" id="9" type="int32" description="Value before the command"/>
        <field name="padding" id="10" type="Padding4" description="Zero"/>
        <field name="referencePrice" id="11" type="int64" description="Reference price in ticks, which is the centre of the price band, or 0 for none"/>
        <field name="oldReferencePrice" id="12" type="int64" description="Reference price before the change, or 0 for none"/>
        <field name="marketPrice" id="13" type="int64" description="Market price in ticks: the price of the last trade, or the reference price if that was set later. 0 for none"/>
    </sbe:message>
    <sbe:message name="PhaseChanged" id="112" bourse:topics="Status" description="The phase of an instrument changed by command, by schedule, by a halt of the market, or because of the price band">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="phase" id="6" type="Phase" description="New phase"/>
        <field name="byPriceBand" id="7" type="Flag" description="YES: the price band started a volatility auction, or this auction ended by time"/>
    </sbe:message>
    <sbe:message name="OrderAccepted" id="113" bourse:topics="Order" description="An order was accepted and its money or shares are held. Its executions follow">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="clientOrderId" id="5" type="FreeText" description="Client order ID, or no value"/>
        <field name="accountId" id="6" type="int32" description="The account"/>
        <field name="orderId" id="7" type="int64" description="The order"/>
        <field name="price" id="8" type="int64" description="Limit in ticks, or 0 for none"/>
        <field name="quantity" id="9" type="int64" description="Quantity in lots"/>
        <field name="stopPrice" id="10" type="int64" description="Stop price in ticks, or 0 for none"/>
        <field name="displayQuantity" id="11" type="int64" description="Maximum displayed quantity in lots, or 0 for everything"/>
        <field name="minimumQuantity" id="12" type="int64" description="Minimum quantity in lots that had to trade immediately, or 0 for none"/>
        <field name="expireTime" id="13" type="int64" description="Expiry time in microseconds, or 0 for none"/>
        <field name="funds" id="14" type="int64" description="Funds in quote units, or 0 for none"/>
        <field name="held" id="15" type="int64" description="Held amount, in quote units for a buy and in base units for a sell"/>
        <field name="instrumentId" id="16" type="int32" description="The instrument"/>
        <field name="side" id="17" type="Side" description="Buy or sell"/>
        <field name="orderType" id="18" type="OrderType" description="Order type"/>
        <field name="timeInForce" id="19" type="TimeInForce" description="Time in force"/>
        <field name="selfTradePrevention" id="20" type="SelfTradePrevention" description="What happens if the order would trade with an order of the same account"/>
        <field name="postOnly" id="21" type="Flag" description="Whether the order is post-only"/>
        <field name="hasOptions" id="22" type="Flag" description="YES: the next output is OrderOptionsSet"/>
    </sbe:message>
    <sbe:message name="Executed" id="114" bourse:topics="Book Order Trade Balance" description="One side of a match. Each match gives two of these outputs, first that of the taker, or that of the buyer in an auction">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="matchId" id="5" type="int64" description="Number of the match, from 1, plus the offset of the timeline. Both sides have the same number"/>
        <field name="orderId" id="6" type="int64" description="The order"/>
        <field name="accountId" id="7" type="int32" description="The account"/>
        <field name="instrumentId" id="8" type="int32" description="The instrument"/>
        <field name="price" id="9" type="int64" description="Price in ticks"/>
        <field name="quantity" id="10" type="int64" description="Quantity in lots"/>
        <field name="remaining" id="11" type="int64" description="Open quantity of the order after the match in lots"/>
        <field name="value" id="12" type="int64" description="Value in quote units, without fee"/>
        <field name="fee" id="13" type="int64" description="Fee in quote units, paid to account 0, or a rebate if it is negative. This is the rounded fee of everything that the order has traded, minus the fees paid before"/>
        <field name="held" id="14" type="int64" description="Held amount of the order after the match"/>
        <field name="side" id="15" type="Side" description="Side of the order"/>
        <field name="liquidity" id="16" type="Liquidity" description="Maker, taker or auction"/>
        <field name="baseFee" id="17" type="int64" sinceVersion="3" description="Fee in base units of a buy that pays in the received asset. It goes to account 0, and the buyer gets that much less. The field fee is 0 then"/>
    </sbe:message>
    <sbe:message name="TradeAmended" id="242" sinceVersion="3" bourse:topics="Trade" description="One side of a trade that was cancelled or corrected. The changes of the balances came before. The buyer's output is first, and the seller's follows immediately. The order does not change">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="amendmentId" id="5" type="int64" description="Number of the output, plus the offset of the timeline"/>
        <field name="previousId" id="6" type="int64" description="ID of this side's last correction, or else of its execution"/>
        <field name="executionId" id="7" type="int64" description="Number of this side's Executed, plus the offset of its timeline"/>
        <field name="matchId" id="8" type="int64" description="As in Executed"/>
        <field name="tradeTime" id="9" type="int64" description="Timestamp of Executed"/>
        <field name="orderId" id="10" type="int64" description="The order"/>
        <field name="oldPrice" id="11" type="int64" description="Price in ticks before this change"/>
        <field name="oldQuantity" id="12" type="int64" description="Quantity in lots before this change"/>
        <field name="oldValue" id="13" type="int64" description="Value in quote units before this change"/>
        <field name="oldFee" id="14" type="int64" description="Fee in quote units before this change"/>
        <field name="price" id="15" type="int64" description="Price in ticks from now on, or 0 if the trade is cancelled"/>
        <field name="quantity" id="16" type="int64" description="Quantity in lots from now on, or 0 if the trade is cancelled"/>
        <field name="value" id="17" type="int64" description="Value in quote units from now on, without fee"/>
        <field name="fee" id="18" type="int64" description="Fee in quote units from now on"/>
        <field name="lastPrice" id="19" type="int64" description="New last price of the instrument in ticks, or 0 if it stays"/>
        <field name="closePrice" id="20" type="int64" description="New last price of the trading day before in ticks, or 0 if it stays"/>
        <field name="accountId" id="21" type="int32" description="The account"/>
        <field name="counterpartyId" id="22" type="int32" description="The account of the other side"/>
        <field name="instrumentId" id="23" type="int32" description="The instrument"/>
        <field name="revision" id="24" type="int32" description="Number of this change of the trade, from 1"/>
        <field name="reason" id="25" type="Reason" description="Reason that the operator gave"/>
        <field name="side" id="26" type="Side" description="Side of the order"/>
        <field name="liquidity" id="27" type="Liquidity" description="As in Executed"/>
        <field name="sameDay" id="28" type="Flag" description="Whether the trade belongs to the current trading day"/>
        <field name="oldBaseFee" id="29" type="int64" description="Fee in base units before this change"/>
        <field name="baseFee" id="30" type="int64" description="Fee in base units from now on"/>
    </sbe:message>
    <sbe:message name="OrderCancelled" id="115" bourse:topics="Book Order" description="The open quantity of an order was cancelled and its held amount released">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="clientOrderId" id="5" type="FreeText" description="Client order ID, or no value"/>
        <field name="accountId" id="6" type="int32" description="The account"/>
        <field name="orderId" id="7" type="int64" description="The order"/>
        <field name="quantity" id="8" type="int64" description="Cancelled quantity in lots"/>
        <field name="filled" id="9" type="int64" description="Filled quantity in lots"/>
        <field name="price" id="10" type="int64" description="Limit in ticks, or 0 for none"/>
        <field name="instrumentId" id="11" type="int32" description="The instrument"/>
        <field name="side" id="12" type="Side" description="Side of the order"/>
        <field name="reason" id="13" type="CancelReason" description="Reason for the cancellation"/>
    </sbe:message>
    <sbe:message name="OrderReplaced" id="116" bourse:topics="Book Order" description="The price or quantity of an order changed. Executions may follow">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="orderId" id="5" type="int64" description="The order"/>
        <field name="accountId" id="6" type="int32" description="The account"/>
        <field name="instrumentId" id="7" type="int32" description="The instrument"/>
        <field name="price" id="8" type="int64" description="Limit in ticks"/>
        <field name="quantity" id="9" type="int64" description="Total quantity in lots, including the filled quantity"/>
        <field name="remaining" id="10" type="int64" description="Open quantity in lots"/>
        <field name="held" id="11" type="int64" description="Held amount after the change"/>
        <field name="stopPrice" id="12" type="int64" description="Stop price in ticks if the order waits for one, otherwise 0"/>
        <field name="side" id="13" type="Side" description="Side of the order"/>
        <field name="keptPriority" id="14" type="Flag" description="Whether the order kept its priority"/>
        <field name="automatic" id="15" type="Flag" description="YES: a trailing stop moved, an exit order grew, shrank, was suspended or resumed, a stop leg replaced its limit leg, or the order entered or left an auction"/>
        <field name="suspended" id="16" type="Flag" sinceVersion="3" description="Whether the order is a suspended exit after the change"/>
    </sbe:message>
    <sbe:message name="OrderRested" id="117" bourse:topics="Book" description="The open quantity of an order was added to the end of its price level. For an iceberg order, this output repeats for each new part. A market order in an auction has the price 0">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="orderId" id="5" type="int64" description="The order"/>
        <field name="accountId" id="6" type="int32" description="The account"/>
        <field name="instrumentId" id="7" type="int32" description="The instrument"/>
        <field name="price" id="8" type="int64" description="Limit in ticks"/>
        <field name="displayed" id="9" type="int64" description="Displayed open quantity in lots"/>
        <field name="remaining" id="10" type="int64" description="Open quantity in lots, displayed and hidden"/>
        <field name="side" id="11" type="Side" description="Side of the order"/>
        <field name="replenished" id="12" type="Flag" description="YES: the next part of an iceberg order"/>
    </sbe:message>
    <sbe:message name="MarketBuyFunded" id="317" sinceVersion="3" bourse:topics="None" description="The highest price that a market buy can pay in an auction, so that the indicative price can allow for it. It follows when the order enters the book, and when that price may have changed">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="orderId" id="5" type="int64" description="The order"/>
        <field name="highestPrice" id="6" type="int64" description="In ticks, or 0 if the order can pay no price"/>
        <field name="instrumentId" id="7" type="int32" description="The instrument"/>
    </sbe:message>
    <sbe:message name="OrderTriggered" id="118" bourse:topics="Order" description="A trade reached the stop price of an order, which now enters the book">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="orderId" id="5" type="int64" description="The order"/>
        <field name="accountId" id="6" type="int32" description="The account"/>
        <field name="instrumentId" id="7" type="int32" description="The instrument"/>
        <field name="side" id="8" type="Side" description="Side of the order"/>
    </sbe:message>
    <sbe:message name="AllCancelled" id="119" bourse:topics="Request" description="A mass cancel is complete. The cancellations of its orders came before">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="accountId" id="5" type="int32" description="The account, or 0"/>
        <field name="instrumentId" id="6" type="int32" description="The instrument, or 0"/>
        <field name="orders" id="7" type="int64" description="Number of cancelled orders"/>
        <field name="reason" id="8" type="CancelReason" description="Reason for the cancellations"/>
        <field name="sides" id="9" type="Sides" sinceVersion="3" description="The sides whose orders were cancelled"/>
    </sbe:message>
    <sbe:message name="KillSwitchSet" id="120" bourse:topics="Account" description="The kill switch of an account was set">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="accountId" id="5" type="int32" description="The account"/>
        <field name="engaged" id="6" type="Flag" description="YES or NO"/>
    </sbe:message>
    <sbe:message name="DayEnded" id="121" bourse:topics="Status" description="The trading day of a market ended. Its DAY orders have expired, and daily volumes and statistics restart">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="orders" id="5" type="int64" description="Number of expired DAY orders"/>
        <field name="marketId" id="6" type="int32" description="The market"/>
        <field name="date" id="7" type="int32" description="Trading date that ended in days since 1970, or 0 without a calendar"/>
    </sbe:message>
    <sbe:message name="AuctionUncrossed" id="122" bourse:topics="Status" description="An auction ended and matched its orders at one price. The executions came before">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="padding" id="6" type="Padding4" description="Zero"/>
        <field name="price" id="7" type="int64" description="Clearing price in ticks, or 0 if nothing traded"/>
        <field name="quantity" id="8" type="int64" description="Traded quantity in lots"/>
    </sbe:message>
    <sbe:message name="BookHashed" id="195" bourse:topics="None" description="The hashes of an order book at this output, as the WebSocket of market data defines them">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="topHash" id="6" type="int32" description="Hash of the best 5 levels of each side"/>
        <field name="deepHash" id="7" type="int32" description="Hash of the best 50 levels of each side"/>
        <field name="padding" id="8" type="int32" description="Always 0"/>
    </sbe:message>
    <sbe:message name="SnapshotMarked" id="123" bourse:topics="None" description="Every replica takes a snapshot of the state after this output">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="snapshotId" id="5" type="int64" description="ID of the snapshot in the command"/>
        <field name="stateHash" id="6" type="int64" description="Hash of the complete state of the core after this output"/>
    </sbe:message>
    <sbe:message name="VersionOffered" id="170" bourse:topics="None" description="A node can apply a version">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="node" id="5" type="int32" description="Number of the node"/>
        <field name="offered" id="6" type="int32" description="The version"/>
    </sbe:message>
    <sbe:message name="VersionSwitched" id="171" bourse:topics="Journal" description="All nodes can apply a newer version, and it is in force from this output on">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="previous" id="5" type="int32" description="The version until now"/>
        <field name="inForce" id="6" type="int32" description="The version from now on"/>
    </sbe:message>
    <sbe:message name="ApprovalLimitSet" id="124" bourse:topics="Rule" description="The amount up to which transfers of an asset are approved immediately was set">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="amount" id="5" type="int64" description="Maximum amount in the asset's smallest units, or 0 for none"/>
        <field name="oldAmount" id="6" type="int64" description="Value before the command"/>
        <field name="assetId" id="7" type="int32" description="The asset"/>
    </sbe:message>
    <sbe:message name="OrderOptionsSet" id="125" bourse:topics="Order" description="The options of the order that the previous output accepted. An option of 0 is not used">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="orderId" id="5" type="int64" description="The order"/>
        <field name="amount" id="6" type="int64" description="Amount in quote units from which the core calculates the quantity"/>
        <field name="ocoStopPrice" id="7" type="int64" description="One-cancels-other: stop price in ticks at which the stop leg replaces the limit leg"/>
        <field name="ocoLimitPrice" id="8" type="int64" description="One-cancels-other: limit of the stop leg in ticks. A buy needs it unless it is an exit"/>
        <field name="trailingDistance" id="9" type="int64" description="Trailing stop: distance from the best traded price in ticks"/>
        <field name="trailingBps" id="10" type="int64" description="Trailing stop: distance from the best traded price in basis points"/>
        <field name="takeProfitPrice" id="11" type="int64" description="Bracket: limit of the exit order in ticks"/>
        <field name="stopLossPrice" id="12" type="int64" description="Bracket: stop price of the exit order in ticks"/>
        <field name="stopLossLimitPrice" id="13" type="int64" description="Bracket: limit of the exit order after its stop price in ticks"/>
        <field name="connectionId" id="14" type="int64" description="Connection whose cancel timer cancels the order"/>
        <field name="parentId" id="15" type="int64" description="For an exit order, the ID of its bracket order"/>
        <field name="sellShort" id="49" type="Flag" sinceVersion="3" description="Whether the order is a short sale"/>
        <field name="triggerAtOnce" id="16" type="Flag" sinceVersion="3" description="Whether the stop order was allowed to trigger on arrival"/>
        <field name="selfTradeScope" id="17" type="SelfTradeScope" sinceVersion="3" description="Whose orders self-trade prevention avoids"/>
        <field name="reduceOnly" id="18" type="Flag" sinceVersion="3" description="Whether the order only makes a position smaller, and follows it"/>
        <field name="suspended" id="19" type="Flag" sinceVersion="3" description="Whether the order begins suspended, as an exit or until its activation price"/>
        <field name="closePosition" id="20" type="Flag" sinceVersion="3" description="Whether the order has taken its quantity from the position"/>
        <field name="liquidation" id="50" type="int64" sinceVersion="3" description="1 if the exchange has placed the order to liquidate a position"/>
        <field name="activationPrice" id="70" type="int64" sinceVersion="3" description="The stop order is suspended until a trade reaches this price in ticks. Then it triggers, or begins to trail"/>
        <field name="ifTouched" id="71" type="int64" sinceVersion="3" description="1: a sell waits for a trade at its activation price or above, and a buy for one at it or below"/>
        <field name="fixedLimit" id="72" type="int64" sinceVersion="3" description="1: the limit of a trailing stop does not move with its stop price"/>
    </sbe:message>
    <sbe:message name="FillPreviewed" id="126" bourse:topics="Request" description="One of the first ten price levels at which the order of a dry run would trade">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="price" id="5" type="int64" description="Price in ticks"/>
        <field name="quantity" id="6" type="int64" description="Quantity in lots"/>
    </sbe:message>
    <sbe:message name="OrderTermsChanged" id="267" sinceVersion="3" bourse:topics="Order" description="A replace changed the peak, the expiry, the trail or the bracket of an order. The next output is its OrderReplaced. A value of 0 stays as it was, except that one kind of trail ends the other">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="orderId" id="5" type="int64" description="The order"/>
        <field name="displayQuantity" id="6" type="int64" description="New peak of an iceberg order in lots"/>
        <field name="expireTime" id="7" type="int64" description="New expiry time of a GTD order in microseconds"/>
        <field name="trailingDistance" id="8" type="int64" description="New distance of a trailing stop in ticks"/>
        <field name="trailingBps" id="9" type="int64" description="New distance of a trailing stop in basis points"/>
        <field name="takeProfitPrice" id="10" type="int64" description="Bracket: new limit of the exit order in ticks"/>
        <field name="stopLossPrice" id="11" type="int64" description="Bracket: new stop price of the exit order in ticks"/>
        <field name="stopLossLimitPrice" id="12" type="int64" description="Bracket: new limit of the exit order after its stop price in ticks"/>
    </sbe:message>
    <sbe:message name="OrderPreviewed" id="127" bourse:topics="Request" description="The order of a dry run would be accepted. Its fills came before. Hidden quantity is not counted">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="quantity" id="5" type="int64" description="Quantity of the order in lots"/>
        <field name="filled" id="6" type="int64" description="Quantity that would trade immediately in lots"/>
        <field name="remaining" id="7" type="int64" description="Quantity that would stay open in lots. The rest would be cancelled"/>
        <field name="value" id="8" type="int64" description="Value of the trades in quote units, without fee"/>
        <field name="fee" id="9" type="int64" description="Fee of the trades in quote units"/>
        <field name="held" id="10" type="int64" description="Amount to hold, in quote units for a buy and in base units for a sell"/>
        <field name="margin" id="49" type="int64" sinceVersion="3" description="Buying power that the order of an account with a loan would use, in units of its currency"/>
        <field name="baseFee" id="50" type="int64" sinceVersion="3" description="Fee of the trades in base units, as in Executed"/>
    </sbe:message>
    <sbe:message name="CancelTimerSet" id="128" bourse:topics="Request" description="A cancel timer was started, restarted or removed">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="connectionId" id="5" type="int64" description="ID that the sender chooses for a connection, or 0 for the dead man's switch of the account"/>
        <field name="cancelTime" id="6" type="int64" description="Time at which the orders are cancelled in microseconds, or 0 if the timer was removed"/>
        <field name="accountId" id="7" type="int32" description="The account"/>
    </sbe:message>
    <sbe:message name="CapacitiesSet" id="200" bourse:topics="Rule" description="The capacities of the exchange were set. The output has all of them">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="orders" id="5" type="int32" description="Open orders of the exchange"/>
        <field name="ordersPerSide" id="6" type="int32" description="Open orders on a side of an instrument"/>
        <field name="ordersPerAccount" id="7" type="int32" description="Open orders of an account that has no limit of its own"/>
        <field name="accounts" id="8" type="int32" description="Accounts, including closed ones that ever had a balance"/>
        <field name="holdings" id="9" type="int32" description="Assets and instruments that accounts ever had, without the first asset of each account"/>
        <field name="idsPerSecond" id="10" type="int32" description="New client order IDs in a second"/>
        <field name="idSeconds" id="11" type="int32" description="Seconds for which each client order ID is remembered"/>
        <field name="padding" id="12" type="Padding4" description="Zero"/>
    </sbe:message>
    <sbe:message name="CalendarSet" id="85" bourse:topics="Rule" description="The calendar of a market was set. Its scheduled transitions were deleted">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="marketId" id="5" type="int32" description="The market"/>
        <field name="name" id="6" type="CalendarName" description="Name of the calendar"/>
    </sbe:message>
    <sbe:message name="TransitionScheduled" id="86" bourse:topics="Rule" description="A transition of a market was scheduled">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="time" id="5" type="int64" description="Time of the transition in microseconds"/>
        <field name="marketId" id="6" type="int32" description="The market"/>
        <field name="date" id="7" type="int32" description="Trading date in days since 1970"/>
        <field name="phase" id="8" type="Phase" description="Phase that the market enters"/>
        <field name="endsDay" id="9" type="Flag" description="Whether the trading day ends"/>
    </sbe:message>
    <sbe:message name="DayOverridden" id="87" bourse:topics="Rule" description="An operator changed a trading day. The remaining transitions of the day follow as TransitionScheduled, and replace all that were scheduled for it">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="by" id="5" type="int64" description="Additional time in microseconds for EXTEND, otherwise 0"/>
        <field name="marketId" id="6" type="int32" description="The market"/>
        <field name="date" id="7" type="int32" description="Date of the changed day in days since 1970"/>
        <field name="action" id="8" type="DayOverride" description="Change of the trading day"/>
        <field name="reason" id="9" type="Reason" description="Reason that the operator gave"/>
    </sbe:message>
    <sbe:message name="MarketTransition" id="88" bourse:topics="Rule" description="A scheduled transition of a market takes place. Its effects on instruments and orders follow">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="time" id="5" type="int64" description="Time of the transition in microseconds"/>
        <field name="marketId" id="6" type="int32" description="The market"/>
        <field name="date" id="7" type="int32" description="Trading date in days since 1970"/>
        <field name="phase" id="8" type="Phase" description="Phase that the market enters"/>
        <field name="endsDay" id="9" type="Flag" description="Whether the trading day ends"/>
    </sbe:message>
    <sbe:message name="TimelineBegan" id="173" bourse:topics="Journal" description="A timeline began. It is the first output of a journal, and the first after a restore">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="exchangeId" id="5" type="int64" description="ID of the exchange, which is that of its first timeline"/>
        <field name="timelineId" id="6" type="int64" description="Random ID of the timeline"/>
        <field name="fork" id="7" type="int64" description="Last output of the timeline before, or 0. Outputs of that timeline with higher numbers are lost"/>
        <field name="number" id="8" type="int32" description="Number of the timeline"/>
    </sbe:message>
    <sbe:message name="WithdrawalFreezeSet" id="140" bourse:topics="Account" description="Withdrawals were frozen or released">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="accountId" id="5" type="OptionalInt" description="The account or firm. No value means the whole market"/>
        <field name="frozen" id="6" type="Flag" description="YES or NO"/>
        <field name="wasFrozen" id="7" type="Flag" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="MarketHaltSet" id="190" bourse:topics="Status" description="The whole market was halted or resumed. The phase changes of its instruments came before">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instruments" id="5" type="int32" description="Number of instruments whose phase changed"/>
        <field name="halted" id="6" type="Flag" description="YES or NO"/>
        <field name="wasHalted" id="7" type="Flag" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="DurationsSet" id="208" sinceVersion="3" bourse:topics="Rule" description="The durations of an instrument were set. Until then, it has the defaults">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="auctionSeconds" id="6" type="int32" description="Length of a volatility auction, 1 to 3,600"/>
        <field name="extensionSeconds" id="7" type="int32" description="Time by which a far price extends an auction, 1 to 3,600"/>
        <field name="reopeningSeconds" id="8" type="int32" description="Length of the auction after a halt, 0 for none to 3,600"/>
        <field name="randomEndSeconds" id="9" type="int32" description="Longest random delay of the end of an auction, 0 to 300"/>
        <field name="calmSeconds" id="10" type="int32" description="Time after a volatility auction in which the band starts no other, 0 to 86,400"/>
        <field name="oldAuctionSeconds" id="11" type="int32" description="Value before the command"/>
        <field name="oldExtensionSeconds" id="12" type="int32" description="Value before the command"/>
        <field name="oldReopeningSeconds" id="13" type="int32" description="Value before the command"/>
        <field name="oldRandomEndSeconds" id="14" type="int32" description="Value before the command"/>
        <field name="oldCalmSeconds" id="15" type="int32" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="CircuitBreakerSet" id="210" sinceVersion="3" bourse:topics="Rule" description="The levels and times of the circuit breaker were set. Until then, it has the defaults">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="level1Bps" id="5" type="int32" description="Fall of the index in basis points that halts the market for a while, at least 1"/>
        <field name="level2Bps" id="6" type="int32" description="Greater fall that halts it once more"/>
        <field name="level3Bps" id="7" type="int32" description="Greatest fall, at most 10,000, which halts it for the rest of the day"/>
        <field name="haltSeconds" id="8" type="int32" description="Length of the halts of levels 1 and 2, 1 to 86,400"/>
        <field name="cutoffSeconds" id="9" type="int32" description="Time before the scheduled close from which only level 3 halts, 0 to 86,400"/>
        <field name="oldLevel1Bps" id="10" type="int32" description="Value before the command"/>
        <field name="oldLevel2Bps" id="11" type="int32" description="Value before the command"/>
        <field name="oldLevel3Bps" id="12" type="int32" description="Value before the command"/>
        <field name="oldHaltSeconds" id="13" type="int32" description="Value before the command"/>
        <field name="oldCutoffSeconds" id="14" type="int32" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="IndexMemberSet" id="212" sinceVersion="3" bourse:topics="Rule" description="The weight of an instrument in the index was set, or a member was delisted">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="weight" id="6" type="int32" description="The weight, or 0 if it is no member"/>
        <field name="oldWeight" id="7" type="int32" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="IndexChanged" id="213" sinceVersion="3" bourse:topics="Status" description="The index has moved by 10 basis points since the last of these outputs, or the state of the circuit breaker has changed. It comes before the halt that it explains">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="resumeTime" id="5" type="int64" description="End of a halt of level 1 or 2 in microseconds, otherwise 0"/>
        <field name="changeBps" id="6" type="int32" description="Change of the index since the previous close in basis points, rounded towards 0"/>
        <field name="level" id="7" type="int32" description="Highest level that has halted the market today, or 0"/>
        <field name="halting" id="8" type="Flag" description="Whether the circuit breaker holds the market halted"/>
    </sbe:message>
    <sbe:message name="FeeScheduleSet" id="215" sinceVersion="3" bourse:topics="Account" description="The fee schedule of an account or a firm was set or removed">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="minimum" id="5" type="int64" description="Smallest fee of an order in the asset's smallest units, or 0 for none"/>
        <field name="minimumAssetId" id="6" type="int32" description="Quote asset of the instruments to which the minimum and the fee per share apply, or 0 without both"/>
        <field name="makerPpm" id="7" type="int32" description="Maker fee in millionths of the value, -10,000 to 1,000,000. A negative one is a rebate"/>
        <field name="takerPpm" id="8" type="int32" description="Taker fee in millionths of the value, 0 to 1,000,000"/>
        <field name="accountId" id="9" type="int32" description="The account or firm"/>
        <field name="oldMinimum" id="10" type="int64" description="Value before the command"/>
        <field name="oldMinimumAssetId" id="11" type="int32" description="Value before the command"/>
        <field name="oldMakerPpm" id="12" type="int32" description="Value before the command"/>
        <field name="oldTakerPpm" id="13" type="int32" description="Value before the command"/>
        <field name="removed" id="14" type="Flag" description="YES: it has no schedule now"/>
        <field name="wasAbsent" id="15" type="Flag" description="YES: it had none before"/>
        <field name="perShare" id="16" type="int64" description="Further fee for each whole share, in millionths of the asset's smallest unit"/>
        <field name="oldPerShare" id="17" type="int64" description="Value before the command"/>
    </sbe:message>
    <sbe:message name="InstrumentDelisted" id="191" bourse:topics="Status" description="An instrument was delisted. The cancellations of its orders came before">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="instrumentId" id="5" type="int32" description="The instrument"/>
        <field name="padding" id="6" type="Padding4" description="Zero"/>
        <field name="orders" id="7" type="int64" description="Number of cancelled orders"/>
    </sbe:message>
    <sbe:message name="ActionChanged" id="231" sinceVersion="3" bourse:topics="Listing" description="A corporate action was scheduled, was cancelled, has failed, or takes effect. The orders, transfers and give-ups that it cancels came before, and its adjustments follow">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="actionId" id="5" type="int64" description="ID of the action"/>
        <field name="amount" id="6" type="int64" description="Dividend for a lot, or from version 4 the cash-in-lieu price of a pre-split lot, in ten thousandths of a quote unit. Otherwise 0"/>
        <field name="symbol" id="7" type="Symbol" description="New symbol, otherwise only zero bytes"/>
        <field name="newShares" id="8" type="int32" description="A split gives this number of shares for oldShares, 1 to 10,000. Otherwise 0"/>
        <field name="oldShares" id="9" type="int32" description="For a split 1 to 10,000, and not the same as newShares. From version 4, 1,000 for a dividend whose amount is for 1,000 lots. Otherwise 0"/>
        <field name="formerSymbol" id="10" type="Symbol" description="Symbol of the instrument before this output"/>
        <field name="instrumentId" id="11" type="int32" description="The instrument"/>
        <field name="assetId" id="12" type="int32" description="Its base asset"/>
        <field name="exDate" id="13" type="int32" description="The first trading date with the new terms in days since 1970"/>
        <field name="kind" id="14" type="ActionKind" description="Kind of the action"/>
        <field name="state" id="15" type="ActionState" description="New state"/>
        <field name="renamesAsset" id="16" type="Flag" description="YES if the base asset had the same symbol, and gets the new one too"/>
        <field name="failure" id="17" type="uint8" description="For FAILED, the number of the RejectReason, otherwise 0"/>
    </sbe:message>
    <sbe:message name="InstrumentAdjusted" id="232" sinceVersion="3" bourse:topics="Trade" description="A split or a dividend changes the prices of an instrument. It comes before the changes of balances and orders">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="actionId" id="5" type="int64" description="ID of the action"/>
        <field name="priceCut" id="6" type="int64" description="Ticks by which a dividend lowers prices, 0 for a split"/>
        <field name="lastPrice" id="7" type="int64" description="Adjusted price of the last trade in ticks, 0 for none"/>
        <field name="marketPrice" id="8" type="int64" description="Adjusted market price in ticks, 0 for none"/>
        <field name="referencePrice" id="9" type="int64" description="Adjusted centre of the price band in ticks, 0 for none"/>
        <field name="newShares" id="10" type="int32" description="New shares for oldShares, 1 for a dividend"/>
        <field name="oldShares" id="11" type="int32" description="1 for a dividend"/>
        <field name="instrumentId" id="12" type="int32" description="The instrument"/>
    </sbe:message>
    <sbe:message name="OrderAdjusted" id="233" sinceVersion="3" bourse:topics="Book Order" description="A split or a dividend has changed an open order, which keeps its priority. A price of 0 means none">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="orderId" id="5" type="int64" description="ID of the order"/>
        <field name="actionId" id="6" type="int64" description="ID of the action"/>
        <field name="price" id="7" type="int64" description="Limit in ticks"/>
        <field name="stopPrice" id="8" type="int64" description="Stop price that the order waits for in ticks, also that of a one-cancels-other order"/>
        <field name="quantity" id="9" type="int64" description="Total quantity in lots. What was filled counts in new shares too"/>
        <field name="remaining" id="10" type="int64" description="Open quantity in lots"/>
        <field name="displayQuantity" id="11" type="int64" description="Peak of an iceberg order in lots, otherwise 0"/>
        <field name="held" id="12" type="int64" description="Amount that the order holds now"/>
        <field name="ocoLimitPrice" id="13" type="int64" description="Limit of the stop leg in ticks"/>
        <field name="trailingDistance" id="14" type="int64" description="Distance of a trailing stop in ticks"/>
        <field name="takeProfitPrice" id="15" type="int64" description="Bracket: limit of the exit order in ticks"/>
        <field name="stopLossPrice" id="16" type="int64" description="Bracket: stop price of the exit order in ticks"/>
        <field name="stopLossLimitPrice" id="17" type="int64" description="Bracket: limit of the exit order after its stop price in ticks"/>
        <field name="accountId" id="18" type="int32" description="The account"/>
        <field name="instrumentId" id="19" type="int32" description="The instrument"/>
        <field name="kind" id="20" type="ActionKind" description="Kind of the action"/>
        <field name="moved" id="21" type="Flag" description="YES if the order leaves its price level. OrderRested follows"/>
    </sbe:message>
    <sbe:message name="FirmSet" id="160" bourse:topics="Account" description="A firm was created or changed">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="name" id="5" type="FreeText" description="Name of the firm"/>
        <field name="firmId" id="6" type="int32" description="Number of the firm, which no account has"/>
        <field name="maxAccounts" id="7" type="int32" description="Maximum number of accounts"/>
    </sbe:message>
    <sbe:message name="FirmJoined" id="161" bourse:topics="Account" description="The account that was just opened belongs to a firm">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="name" id="5" type="FreeText" description="Name of the account"/>
        <field name="firmId" id="6" type="int32" description="The firm"/>
        <field name="accountId" id="7" type="int32" description="The account"/>
        <field name="block" id="8" type="Flag" description="Whether it is a block account"/>
    </sbe:message>
    <sbe:message name="AllocationChanged" id="162" bourse:topics="Account" description="An allocation began or ended. Within a firm, BOOKED follows PENDING in the same command">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="reference" id="5" type="FreeText" description="Reference of the allocation, unique in the block account"/>
        <field name="accountId" id="6" type="int32" description="The block account"/>
        <field name="allocationId" id="7" type="int64" description="ID of the allocation: the number of its first output, plus the offset of the timeline"/>
        <field name="quantity" id="8" type="int64" description="Quantity in lots"/>
        <field name="value" id="9" type="int64" description="Value in quote units without fee"/>
        <field name="fee" id="10" type="int64" description="Fee of the trades in quote units"/>
        <field name="receiverId" id="11" type="int32" description="The receiving account, or the firm of a give-up that is not booked"/>
        <field name="instrumentId" id="12" type="int32" description="The instrument"/>
        <field name="side" id="13" type="Side" description="Side of the trades"/>
        <field name="state" id="14" type="AllocationState" description="New state"/>
    </sbe:message>
    <sbe:message name="Allocated" id="163" bourse:topics="Balance" description="One side of a booked allocation, which changes available balances like a trade. The block account comes first, with the opposite side">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="allocationId" id="5" type="int64" description="ID of the allocation"/>
        <field name="quantity" id="6" type="int64" description="Quantity in lots"/>
        <field name="value" id="7" type="int64" description="Value in quote units without fee"/>
        <field name="fee" id="8" type="int64" description="Fee in quote units, negative for the block account"/>
        <field name="accountId" id="9" type="int32" description="The account"/>
        <field name="counterpartyId" id="10" type="int32" description="The other account"/>
        <field name="instrumentId" id="11" type="int32" description="The instrument"/>
        <field name="side" id="12" type="Side" description="BUY if the account gets the shares"/>
    </sbe:message>
    <sbe:message name="SessionChanged" id="284" sinceVersion="3" bourse:topics="None" description="The result of a command about a FIX session">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="epoch" id="5" type="int64" description="Number of the output that responded to the claim"/>
        <field name="entryOutput" id="6" type="int64" description="The output that has confirmed the last entry, or 0"/>
        <field name="sessionId" id="7" type="int32" description="The session"/>
        <field name="part" id="8" type="int32" description="The last part that was taken"/>
        <field name="kept" id="9" type="int32" description="Number of words that the core keeps"/>
        <field name="stream" id="10" type="int32" description="The stream that a rejected part named, or 0"/>
        <field name="result" id="11" type="SessionResult" description="What has happened"/>
    </sbe:message>
    <sbe:message name="SessionData" id="285" sinceVersion="3" bourse:topics="None" description="Words of a FIX session">
        <field name="outputNumber" id="1" type="int64" description="Number of the output. Outputs are numbered from 1 without gaps"/>
        <field name="commandNumber" id="2" type="int64" description="Number of the command that caused the output. Commands are numbered from 1 without gaps"/>
        <field name="timestamp" id="3" type="int64" description="Time of the command in microseconds"/>
        <field name="correlationId" id="4" type="int64" description="Correlation ID of the command"/>
        <field name="sessionId" id="5" type="int32" description="The session"/>
        <field name="words" id="6" type="uint8" description="Number of words in data, at most 25"/>
        <field name="published" id="7" type="Flag" description="YES for words of WriteSession, NO for those of ReadSession"/>
        <field name="first" id="8" type="Flag" description="YES if published words begin their entry"/>
        <field name="data" id="9" type="SessionWords" description="The words, followed by zeros"/>
    </sbe:message>
</sbe:messageSchema>
