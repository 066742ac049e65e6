/* The calls of a sandbox that need more than a click. Each input has the name of its field in the call. */
import { trading } from '../account/trading.ts';
import { showSecrets, type Form, type Input } from '../console/form.ts';
import { filled } from '../console/values.ts';
import { mainGroup } from '../workspace/links.ts';
import { drive, seedOf, unlock, watchedTrader, type SandboxState, type SandboxTrader } from './control.ts';

const DISCONNECTS = 'Programs lose their connections, and keep their address and keys.';
const PERCENT: Input = {
  name: 'percent',
  label: 'Change of the price in percent',
  type: 'number',
  hint: 'Such as 2 or -5.5',
};

export const unlocking: Form = {
  title: 'Drive the sandbox',
  inputs: [
    {
      name: 'token',
      label: 'Token',
      type: 'password',
      autocomplete: 'off',
      hint: 'The sandbox prints it at its start.',
    },
  ],
  action: 'Continue',
  submit: ({ token = '' }) => unlock(token.trim()),
};

export function news(): Form {
  return calling('news', {
    title: 'Publish news',
    inputs: [
      symbol(),
      { name: 'headline', label: 'Headline' },
      { ...PERCENT, optional: true, hint: 'Leave it empty to keep the price.' },
    ],
    action: 'Publish',
    done: 'The news is published.',
  });
}

export function jump(): Form {
  return calling('jump', {
    title: 'Move the price',
    text: 'Orders in the way are filled, and stop orders are triggered.',
    inputs: [symbol(), PERCENT],
    action: 'Move',
    done: 'The price has moved.',
  });
}

export function halt(): Form {
  return calling('halt', {
    title: 'Halt trading',
    inputs: [
      symbol(),
      {
        name: 'duration',
        label: 'Duration',
        optional: true,
        hint: "Of the market's time, such as 30s. Leave it empty to end the halt yourself.",
      },
    ],
    action: 'Halt',
    done: 'Trading is halted.',
  });
}

export function unhalt(): Form {
  return calling('unhalt', { title: 'End a halt', inputs: [symbol()], action: 'End the halt' });
}

export function balance(now: SandboxState): Form {
  return calling('balance', {
    title: 'Set a balance',
    inputs: [
      {
        name: 'trader',
        label: 'Trader',
        value: watchedTrader(now),
        options: now.traders.map(({ name }) => [name, name]),
      },
      { name: 'asset', label: 'Asset', value: trading.account.instrument(mainGroup.symbol.value ?? '')?.quote },
      { name: 'amount', label: 'Available amount', type: 'number', hint: 'What open orders hold comes on top.' },
    ],
    action: 'Set',
    done: 'The balance is set.',
  });
}

export function save({ saves }: SandboxState): Form {
  return calling('save', {
    title: 'Save the market',
    inputs: [
      { name: 'name', label: 'Name', value: `save-${saves.length + 1}`, hint: 'A save lasts until the sandbox ends.' },
    ],
    action: 'Save',
    done: 'The market is saved.',
  });
}

export function restore(name: string): Form {
  return {
    title: `Restore ${name}`,
    text: `Clock, orders and balances become those of the save. ${DISCONNECTS}`,
    action: 'Restore',
    submit: () => drive('restore', { name }),
  };
}

export function reset({ seed }: SandboxState): Form {
  return {
    title: 'Reset the sandbox',
    text: `The market begins again. ${DISCONNECTS}`,
    inputs: [
      {
        name: 'seed',
        label: 'Seed',
        value: Number.isSafeInteger(seed) ? String(seed) : '',
        optional: true,
        hint: 'Another seed gives another market.',
      },
    ],
    action: 'Reset',
    submit: (values) => drive('reset', filled({ seed: seedOf(values['seed']) })),
  };
}

export function showKey({ fixPort }: SandboxState, { name, url, key, secret }: SandboxTrader): Promise<void> {
  return showSecrets(
    `Key of ${name}`,
    { Address: url, Key: key, Secret: secret, 'Port of FIX': String(fixPort) },
    "The key works for Binance's API, for Bourse's own, and for FIX.",
  );
}

function calling(call: string, form: Omit<Form, 'submit'>): Form {
  return { ...form, submit: (values) => drive(call, filled(values)) };
}

function symbol(): Input {
  return { name: 'symbol', label: 'Instrument', value: mainGroup.symbol.value };
}
