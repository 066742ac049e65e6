import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.AccountsApi;
import org.openapitools.client.api.OrdersApi;
import org.openapitools.client.api.SessionsApi;
import org.openapitools.client.model.Credentials;
import org.openapitools.client.model.NewOrder;
import org.openapitools.client.model.Replacement;

/** Trades through a generated client. The arguments are the address, a user and a password. */
class JavaTrader {
    static void main(String[] arguments) throws ApiException {
        ApiClient client = new ApiClient();
        client.updateBaseUri(arguments[0]);
        SessionsApi sessions = new SessionsApi(client);
        long now = sessions.time().getTime();
        System.out.println("time " + now);

        String token = sessions.logIn(new Credentials().user(arguments[1]).password(arguments[2])).getAccessToken();
        client.setRequestInterceptor(request -> request.header("Authorization", "Bearer " + token));
        OrdersApi orders = new OrdersApi(client);
        NewOrder order = new NewOrder().symbol("ACMEUSD").side(NewOrder.SideEnum.BUY);
        order.orderType(NewOrder.OrderTypeEnum.LIMIT).price("10.05").quantity("10");
        var placed = orders.placeOrder(order, null);
        System.out.println("filled " + placed.getFilledQuantity());
        var execution = orders.executions(null, placed.getId(), now, null, null, null, null, null).getExecutions().getFirst();
        System.out.println("at " + execution.getPrice());
        System.out.println("open " + orders.replaceOrder(placed.getId(), new Replacement().quantity("12"), null).getRemainingQuantity());
        System.out.println("status " + orders.cancelOrder(placed.getId(), null).getStatus());

        String after = null;
        do {
            var page = orders.events(after, null, 1L, null, null);
            page.getEvents().forEach(event -> System.out.println(event.getEvent() + " " + event.getQuantity()));
            after = page.getNext();
        } while (after != null);
        System.out.println("position " + new AccountsApi(client).positions(null).getPositions().getFirst().getQuantity());
        try {
            orders.placeOrder(order.symbol("NONE"), null);
        } catch (ApiException refused) {
            System.out.println("refused " + refused.getCode());
        }
    }
}
