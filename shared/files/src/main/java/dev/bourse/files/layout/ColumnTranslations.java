package dev.bourse.files.layout;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The usual names of columns in Chinese, Japanese, Korean, German, French, Spanish, Portuguese, Italian and Russian,
 * and those of bars in Polish, Dutch, Swedish, Turkish, Vietnamese and Indonesian. Each stands for an English name, so
 * that the rules for that name hold for it too.
 */
public final class ColumnTranslations {
    /** Each line has an English name and its translations. Case, accents, spaces and punctuation do not count. */
    private static final String TABLE = """
        date      日期 交易日期 交易日 日付 日付け 年月日 取引日 날짜 일자 거래일 거래일자 기준일자
        date      datum handelstag fecha data дата
        datetime  日期时间 日期時間 日時 約定日時 일시 zeitstempel zeitpunkt datum/zeit datum/uhrzeit date/heure horodatage
        datetime  fecha/hora fecha-y-hora data/hora data-e-hora data/ora data-e-ora дата-и-время дата/время
        time      时间 時間 成交时间 成交時間 交易时间 時刻 約定時刻 시간 시각 체결시간 체결시각 zeit uhrzeit heure hora horário
        time      ora orario время
        symbol    代码 代碼 代號 股票代码 股票代碼 股票代號 证券代码 證券代號 合约 合约代码 ts_code コード 銘柄コード 証券コード
        symbol    종목코드 티커 kürzel wkn symbole mnémo símbolo código ativo papel simbolo codice тикер инструмент код
        price     价格 價格 成交价 成交價 成交价格 最新价 现价 価格 約定値 約定価格 現在値 株価 가격 체결가 현재가 preis kurs prix
        price     cours precio cotización preço cotação prezzo цена
        last      zuletzt letzter letzter-kurs dernier dernier-cours último último-precio ultimo-prezzo последняя посл.
        open      开盘 开盘价 開盤 開盤價 今开 始値 시가 eröffnung eröffnungskurs erster eröffn. ouverture ouv. premier apertura
        open      eroeffnung abertura preço-de-abertura precio-de-apertura открытие откр. цена-открытия
        high      最高 最高价 最高價 高値 고가 hoch höchst höchstkurs tageshoch haut plus-haut máximo máxima máx. massimo
        high      hoechst максимум макс. максимальная-цена
        low       最低 最低价 最低價 安値 저가 tief tiefst tiefstkurs tagestief bas plus-bas mínimo mínima минимум мин.
        low       минимальная-цена
        close     收盘 收盘价 收盤 收盤價 收市 終値 종가 schluss schlusskurs schluß schlußkurs clôture clot fermeture cierre
        close     precio-de-cierre fechamento fecho preço-de-fechamento chiusura закрытие закр. цена-закрытия
        quantity  数量 數量 成交数量 成交股數 約定数量 株数 수량 체결량 체결수량 stück stücke stuecke stückzahl menge anzahl
        quantity  quantité cantidad quantidade quantità количество кол-во
        volume    成交量 交易量 出来高 売買高 거래량 volumen volumi объём
        turnover  成交额 成交額 成交金额 成交金額 売買代金 거래대금 umsatz capitaux efectivo controvalore оборот
        dividend  股息 分红 配当 配当金 배당금 dividende dividendo dividendos dividendi дивиденды
        date      tarih ngày tanggal
        open      otwarcie opening öppningskurs açılış mở-cửa pembukaan
        high      najwyższy hoog högsta yüksek en-yüksek cao-nhất tertinggi
        low       najniższy laag lägsta düşük en-düşük thấp-nhất terendah
        close     zamknięcie slot slotkoers stängningskurs slutkurs kapanış đóng-cửa penutupan
        volume    wolumen volym hacim khối-lượng
        bid       买价 买一价 買價 買気配 買気配値 매수호가 geld geldkurs
        ask       卖价 卖一价 賣價 売気配 売気配値 매도호가 brief briefkurs
        """;

    private static final Map<String, String> ENGLISH = parse();

    private ColumnTranslations() {}

    /** Whether the name is one of the translations. */
    public static boolean isKnown(String name) {
        return ENGLISH.containsKey(key(name));
    }

    /** The {@link ColumnRole#plain} names of a table's columns, in English unless another column has that name. */
    static List<String> english(Row first) {
        List<String> plain = first.names().stream().map(ColumnRole::plain).toList();
        return IntStream.range(0, plain.size())
                .mapToObj(column -> {
                    String english = ENGLISH.get(key(first.names().get(column)));
                    // "data" means date in some languages, but not in English, so the value decides.
                    boolean kept = plain.contains(english)
                            || (plain.get(column).equals("data")
                                    && !first.text(column).matches("\\d+[-/. ]\\w+[-/. ]\\d.*|\\d{8}|"));
                    return english == null || kept ? plain.get(column) : english;
                })
                .toList();
    }

    /** A unit in brackets at the end does not count either. */
    private static String key(String name) {
        return ColumnRole.plain(
                Normalizer.normalize(name, Normalizer.Form.NFKD).replaceFirst("(?<=.)[(\\[][^(\\[]{1,8}[)\\]]$", ""));
    }

    private static Map<String, String> parse() {
        Map<String, String> english = new HashMap<>();
        TABLE.lines().map(line -> line.split(" +")).forEach(names -> {
            for (int index = 1; index < names.length; index++) {
                english.put(key(names[index]), names[0]);
            }
        });
        return Map.copyOf(english);
    }
}
