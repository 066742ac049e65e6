package dev.bourse.dialect.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MarketNewsTest {
    private static final String ITEM = """
            {"vendor":"wire","id":"7","time":5,"symbols":["ACME"],"headline":"Acme wins","simulated":false}""";

    @Test
    void aStoryOfTheClusterIsThereOnceUntilTheClusterRemovesIt() {
        MarketNews news = new MarketNews();

        news.changed("wire,7", ITEM);
        news.changed("wire,7", ITEM);

        long id = news.stories().getFirst().id();
        assertThat(news.stories())
                .containsExactly(new MarketNews.Story(id, 5, "wire", List.of("ACME"), "Acme wins", "", ""));
        news.changed("wire,7", null);
        assertThat(news.stories()).isEmpty();
    }
}
