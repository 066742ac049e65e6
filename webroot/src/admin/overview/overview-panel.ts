import { html, nothing, render, type TemplateResult } from 'lit';
import type { Schema } from '../../../../clients/typescript/src/bourse.ts';
import { trading } from '../../account/trading.ts';
import { ifOperator, showTo, STAFF, type ConsoleView } from '../../console/access.ts';
import { get } from '../../console/calls.ts';
import { formButton } from '../../console/form.ts';
import { goTo } from '../../console/links.ts';
import { keepLoaded } from '../../console/loading.ts';
import { badge } from '../../console/parts.ts';
import type { Values } from '../../console/values.ts';
import { isZero } from '../../format/decimal.ts';
import { formatDuration } from '../../format/duration.ts';
import { formatAmount, formatPlain, roundDecimal } from '../../format/number.ts';
import { formatClock } from '../../format/time.ts';
import { make } from '../../kit/dom.ts';
import { marketTime } from '../../market-time.ts';
import { lends } from '../../offered.ts';
import { configuration } from '../../shell/services.ts';
import type { Panel } from '../../workspace/panel.ts';
import { haltForm } from '../day/halt.ts';
import { listingButtons } from '../instruments/listing-dialog.ts';
import { healthOf, queueOf, standingOf, sumsOf } from './figures.ts';
import './overview.css';

const EVERY = 5_000;
/** The ranking names accounts, so each read of it goes into the audit log. */
const RISK_EVERY = 600_000;
const RISKIEST = 3;

const NO_ANSWER = { text: 'Processes are not responding', isGood: false };
const STANDINGS = { continuous: 'Trading', auction: 'In auction', halted: 'Halted', closed: 'Closed' };

type Business = Awaited<ReturnType<typeof readBusiness>>;
type Target = readonly [type: string, filter?: Values];

/** The state of the business at a glance. Each figure leads to its panel, so it is also the console's table of contents. */
export function mount(panel: Panel): void {
  showTo(panel, STAFF, (view) => new Overview(view).element);
}

/** None of these calls goes into the audit log. The overview does without the market data if it fails. */
async function readBusiness() {
  const { orderBooks } = configuration.value;
  const [counts, market, calendar, { instruments }, traded] = await Promise.all([
    get('/v1/overview'),
    get('/v1/market'),
    get('/v1/calendar'),
    get('/v1/instruments'),
    orderBooks ? trading.bourse.instruments().catch(() => undefined) : undefined,
  ]);
  return { counts, market, calendar, instruments, traded };
}

class Overview {
  readonly element = Object.assign(make('div', 'scroll'), { role: 'group', ariaLabel: 'Figures', tabIndex: 0 });

  /** A sandbox has no reports, and no processes to show. */
  private readonly hasServers = configuration.value.sandbox === undefined;
  private business: Business | undefined;
  private risks: Schema<'AccountRisks'> | undefined;
  private risksTime = -Infinity;
  private health: ReturnType<typeof healthOf> | undefined;
  private isSurveying = false;

  constructor(private readonly view: ConsoleView) {
    view.panel.status('loading');
    keepLoaded(view, {
      load: async () => (configuration.value.trading ? readBusiness() : undefined),
      every: EVERY,
      show: (business) => {
        this.business = business;
        this.draw();
        this.readRisks();
        void this.readHealth();
      },
    });
  }

  /** A silent process delays this answer, and the business must not wait for it. */
  private async readHealth(): Promise<void> {
    if (this.hasServers && !this.isSurveying) {
      this.isSurveying = true;
      this.health = await trading.bourse.system.map().then(
        (map) => healthOf(map, configuration.value.trading),
        () => NO_ANSWER,
      );
      this.isSurveying = false;
      this.draw();
    }
  }

  private readRisks(): void {
    if (this.business && this.hasServers && Date.now() - this.risksTime >= RISK_EVERY) {
      this.risksTime = Date.now();
      const show = (risks?: Schema<'AccountRisks'>): void => {
        this.risks = risks;
        this.draw();
      };
      const retryInAMinute = (): void => {
        this.risksTime -= RISK_EVERY - 60_000;
        show();
      };
      get('/v1/reports/live/accounts', { limit: RISKIEST }).then(show, retryInAMinute);
    }
  }

  private draw(): void {
    const { business } = this;
    const parts = business && [
      this.market(business),
      this.members(business),
      this.money(business),
      this.risk(business),
    ];
    const users = configuration.value.trading ? nothing : card('Members', this.links({ users: 'Users' }));
    render(html`<div class="overview">${parts}${users}${this.records()}${this.system()}</div>`, this.element);
  }

  private market({ counts, market, calendar, instruments, traded }: Business): unknown {
    const standings = Object.entries(STANDINGS).map(([standing, label]) => {
      const count = instruments.filter((instrument) => standingOf(instrument) === standing).length;
      const value = amount(count, standing === 'halted' ? 'down' : '');
      const isShown = count > 0 || standing === 'continuous' || standing === 'halted';
      return isShown ? this.figure(label, value, ['instruments', { standing }]) : nothing;
    });
    const days = traded?.flatMap(({ quote = '', day }) => (day && !isZero(day.turnover) ? [{ quote, ...day }] : []));
    const turnover = sumsOf(days?.map(({ quote, turnover }) => [quote, turnover]) ?? []);
    const ofTurnover: Target = this.hasServers ? ['reports', { report: 'turnover' }] : ['instruments'];
    const phase = market.haltReason === 'circuit-breaker' ? 'Circuit breaker' : 'Phase';
    return card(
      'Market',
      this.figure(phase, badge(market.halted ? 'halted' : calendar.phase), ['day']),
      standings,
      this.figure('Turnover today', moneyText(turnover) || '–', ofTurnover),
      this.figure('Open orders', amount(counts.openOrders), ['account-orders']),
      this.links({
        'corporate-actions': 'Corporate actions',
        ...(this.hasServers && { 'amend-trades': 'Amend trades' }),
      }),
      ifOperator(html`<div class="console-buttons">${listingButtons()}${formButton(haltForm(market.halted))}</div>`),
    );
  }

  private members({ counts: { verifications, traders, accounts, firms } }: Business): unknown {
    return card(
      'Members',
      this.queue('Pending verification', verifications, ['kyc']),
      this.figure('Traders', amount(traders), ['users']),
      this.figure('Open accounts', amount(accounts.open), ['users']),
      this.figure('Firms', amount(firms), ['firms']),
      this.links({ fix: 'FIX sessions', router: 'Router' }),
    );
  }

  private money({ counts: { transfers, proposals }, market }: Business): unknown {
    const row = (label: string, filter: Values): unknown => {
      const { type, status } = filter;
      const queue = queueOf(transfers.filter((each) => each.status === status && (type ?? each.type) === each.type));
      const isShown = status === 'requested' || queue.count > 0;
      return isShown ? this.queue(label, queue, ['approvals', filter], moneyText(queue.sums)) : nothing;
    };
    return card(
      'Pending transfers',
      row('Withdrawals to approve', { type: 'withdrawal', status: 'requested' }),
      row('Deposits to approve', { type: 'deposit', status: 'requested' }),
      row('Approved, not sent', { status: 'approved' }),
      row('Sent to bank', { status: 'sent' }),
      proposals ? this.queue('Proposals', proposals, ['proposals']) : this.figure('Proposals', '–', ['proposals']),
      market.withdrawalsFrozen ? this.figure('All withdrawals', badge('frozen'), ['day']) : nothing,
    );
  }

  private risk({ counts: { accounts } }: Business): unknown {
    const { risks } = this;
    const restricted: Target = ['risk', { show: 'restricted' }];
    const ranking = risks?.accounts
      .filter(({ risk }) => !isZero(risk))
      .map(({ account, risk }) =>
        this.figure(`Account ${account}`, moneyText([[risks.asset, risk]]), ['risk', { show: 'ranking', account }]),
      );
    return card(
      'Risk',
      this.figure('Kill switches engaged', amount(accounts.killed, 'down'), restricted),
      lends()
        ? this.figure('Margin shortfalls', amount(accounts.undermargined, 'down'), ['risk', { show: 'margin' }])
        : nothing,
      this.figure('Withdrawals frozen', amount(accounts.withdrawalsFrozen, 'warn'), restricted),
      ranking?.length
        ? html`<p class="overview-note">Largest potential losses at ${formatClock(this.risksTime).slice(0, 5)}</p>
            ${ranking}`
        : nothing,
    );
  }

  private records(): unknown {
    const reports = this.hasServers && {
      ...(configuration.value.trading && { reports: 'Reports' }),
      history: 'History',
    };
    return card('Records', this.links({ audit: 'Audit log', ...reports }));
  }

  private system(): unknown {
    const { health } = this;
    const state =
      health &&
      html`<span class="badge ${health.isGood ? 'up' : 'down'}">${health.isGood ? 'Healthy' : 'Degraded'}</span>`;
    const line = this.hasServers ? this.figure(health?.text ?? 'Processes', state, ['cluster']) : nothing;
    const ofServers = this.hasServers && { latency: 'Latency', queues: 'Queues', configuration: 'Configuration' };
    return card(
      'System',
      line,
      this.links({ ...(configuration.value.trading && { capacities: 'Capacities' }), ...ofServers }),
    );
  }

  private queue(label: string, { count, oldestTime }: Schema<'Waiting'>, target: Target, sum = ''): unknown {
    const age = oldestTime && `oldest ${formatDuration(marketTime() - oldestTime / 1_000)}`;
    return this.figure(label, amount(count, 'warn'), target, [sum, age].filter(Boolean).join(' · '));
  }

  private figure(label: string, value: unknown, [type, filter]: Target, note = ''): TemplateResult {
    return html`<button type="button" class="overview-figure" @click=${() => goTo(this.view.panel, type, filter)}>
      <span>${label}</span> <b>${value}</b> ${note && html`<small>${note}</small>`}
    </button>`;
  }

  private links(titles: Values): TemplateResult {
    const link = ([type, title]: [string, string]): unknown =>
      html`<button type="button" @click=${() => goTo(this.view.panel, type)}>${title}</button>`;
    return html`<div class="overview-links">${Object.entries(titles).map(link)}</div>`;
  }
}

function card(title: string, ...content: unknown[]): TemplateResult {
  return html`<div class="overview-card" role="group" aria-label=${title}>
    <p class="caption">${title}</p>
    ${content}
  </div>`;
}

/** A count that has a colour unless it is 0. */
function amount(count: number, tone = ''): TemplateResult {
  return html`<span class=${count === 0 ? 'quiet' : tone}>${formatPlain(count, 0)}</span>`;
}

/** Large sums need no cents here. */
function moneyText(sums: readonly (readonly [asset: string, amount: string])[]): string {
  const shown = sums
    .slice(0, 3)
    .map(([asset, sum]) => `${formatAmount(/^\d{4}/.test(sum) ? roundDecimal(sum, 0) : sum, asset)} ${asset}`);
  return shown.join(', ') + (sums.length > shown.length ? ` and ${sums.length - shown.length} more` : '');
}
