package dev.bourse.dialect.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.api.Api;
import java.util.List;
import org.junit.jupiter.api.Test;

class MarketNewsTest {
    private static final String ITEM = new Api.NewsItem()
            .vendor("wire")
            .id("7")
            .time(5L)
            .symbols(List.of("ACME"))
            .headline("Acme wins")
            .url("https://example.com/7")
            .simulated(false)
            .json()
            .encode();

    @Test
    void aStoryOfTheClusterIsThereOnceUntilTheClusterRemovesIt() {
        MarketNews news = new MarketNews();

        news.changed("wire,7", ITEM);
        news.changed("wire,7", ITEM);

        long id = news.stories().getFirst().id();
        assertThat(news.stories())
                .containsExactly(
                        new MarketNews.Story(id, 5, "wire", List.of("ACME"), "Acme wins", "", "https://example.com/7"));
        news.changed("wire,7", null);
        assertThat(news.stories()).isEmpty();
    }
}
