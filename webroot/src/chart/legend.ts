import { html, nothing } from 'lit';
import { ambiguityOf, readNumber } from '../account/entered-number.ts';
import { symbolLabel } from '../companies.ts';
import { text } from '../format/decimal.ts';
import { fieldText, formatCompact, formatPlain, formatScaled } from '../format/number.ts';
import { FIRST_INDICATOR, type BarTuple } from '../frame/wire.ts';
import { iconButton } from '../kit/controls.ts';
import type { Content } from './chart-data.ts';
import { titleOf, toggled, type Choices, type Choose } from './choices.ts';
import { closeAt } from './line-set.ts';
import { colourOfComparison, decimalsOfLine, linesOf, VWAP_COLOUR } from './lines.ts';
import { barTime } from './time-axis.ts';

/** The values of one bar. Studies and compared instruments can be changed here. */
export function legend(content: Content, index: number, choices: Choices, choose: Choose, decimals: number): unknown {
  const bar = content.data.bars[index];
  const vwap = html`<p>
    ${iconButton('close', 'Remove VWAP', () => choose({ vwap: false }))} VWAP
    <b class="chart-line-${VWAP_COLOUR}" title="Session VWAP">${formatPlain(content.vwap?.at(index), decimals + 2)}</b>
  </p>`;
  const comparisons = content.compared.map(
    ({ symbol, data }, index) =>
      html`<p>
        ${iconButton('close', `Remove ${symbol}`, () => choose({ compared: toggled(choices.compared, symbol) }))}
        ${symbolLabel(symbol)}
        <b class="chart-line-${colourOfComparison(index)}" title=${symbol}
          >${data.error ?? formatPlain(bar && closeAt(data, bar), data.decimals)}</b
        >
      </p>`,
  );
  return [
    bar && prices(content, bar, decimals),
    choices.vwap ? vwap : nothing,
    choices.studies.map((name) => study(name, studyValues(name, content, bar), choices, choose)),
    comparisons,
  ];
}

function prices({ data, period }: Content, bar: BarTuple, decimals: number): unknown {
  const [start, open, high, low, close, volume, , bought = 0, sold = 0, vwap] = bar;
  const { price, size } = data.scale;
  const way = close >= open ? 'up' : 'down';
  const ohlc = [open, high, low, close].map(
    (value, index) =>
      html`<span
        >${'OHLC'[index]}
        <b class=${way}>${formatScaled(Math.round(value / 10 ** (price - decimals)), decimals)}</b></span
      > `,
  );
  return html`<p data-testid="legend">
    <span>${barTime(start, period)}</span> ${ohlc}
    <span>Vol <b>${formatCompact(volume, size)}</b></span>
    <span class="chart-wide">Avg <b>${formatPlain(vwap, decimals)}</b></span>
    <span class="chart-wide" ?hidden=${bought + sold === 0}
      >Buy <b>${formatCompact(bought, size)}</b> Sell <b>${formatCompact(sold, size)}</b></span
    >
    ${start <= data.simulatedUntil ? html`<b class="chart-wide">Simulated</b>` : nothing}
  </p>`;
}

function studyValues(name: string, { data }: Content, bar: BarTuple | undefined): unknown {
  return linesOf(data.indicators)
    .filter(({ indicator }) => indicator.name === name)
    .map(
      (line) =>
        html`<b class="chart-line-${line.colour}" title=${line.column}
          >${formatPlain(bar?.[FIRST_INDICATOR + line.index], decimalsOfLine(line, data.decimals))}</b
        >`,
    );
}

function study(name: string, values: unknown, { studies }: Choices, choose: Choose): unknown {
  const [kind = '', ...parameters] = name.split(':');
  const title = titleOf(kind);
  const edit = (index: number, input: HTMLInputElement): void => {
    const number = readNumber(input.value);
    input.setCustomValidity(ambiguityOf(input.value) ?? '');
    if (input.reportValidity() && number !== undefined) {
      const edited = [kind, ...parameters.with(index, String(Number(text(number))))].join(':');
      choose({ studies: [...new Set(studies.map((each) => (each === name ? edited : each)))] });
    }
  };
  const inputs = parameters.map(
    (value, index) =>
      html`<input
        required
        inputmode="decimal"
        pattern="[0-9]{1,4}([.,][0-9]{1,6})?"
        aria-label="Parameter ${index + 1} of ${title}"
        .value=${fieldText(value)}
        @change=${(event: Event) => edit(index, event.target as HTMLInputElement)}
      />`,
  );
  return html`<p>
    ${iconButton('close', `Remove ${title}`, () => choose({ studies: toggled(studies, name) }))} ${title} ${inputs}
    ${values}
  </p>`;
}
