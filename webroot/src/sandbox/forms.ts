/* The calls of a sandbox that need more than a click. Each input has the name of its field in the call. */
import { trading } from '../account/trading.ts';
import { showSecrets, type Form, type Input } from '../console/form.ts';
import { filled } from '../console/values.ts';
import { mainGroup } from '../workspace/links.ts';
import { drive, seedOf, unlock, watchedTrader, type SandboxState, type SandboxTrader } from './control.ts';

const DISCONNECTS = 'Bots will be disconnected, and can reconnect with the same address and keys.';
const PERCENT: Input = {
  name: 'percent',
  label: 'Price change (%)',
  type: 'number',
  hint: 'For example: 2 or -5.5',
};

export const unlocking: Form = {
  title: 'Control the sandbox',
  inputs: [
    {
      name: 'token',
      label: 'Token',
      type: 'password',
      autocomplete: 'off',
      hint: 'Printed by the sandbox at startup.',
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
      { ...PERCENT, optional: true, hint: 'Leave blank to keep the price unchanged.' },
    ],
    action: 'Publish',
    done: 'News published.',
  });
}

export function jump(): Form {
  return calling('jump', {
    title: 'Move price',
    text: 'The move fills resting orders and triggers stops along the way.',
    inputs: [symbol(), PERCENT],
    action: 'Move',
    done: 'Price moved.',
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
        hint: 'In market time, such as 30s. Leave blank to resume manually.',
      },
    ],
    action: 'Halt',
    done: 'Trading halted.',
  });
}

export function unhalt(): Form {
  return calling('unhalt', { title: 'Resume trading', inputs: [symbol()], action: 'Resume trading' });
}

export function balance(now: SandboxState): Form {
  return calling('balance', {
    title: 'Set balance',
    inputs: [
      {
        name: 'trader',
        label: 'Trader',
        value: watchedTrader(now),
        options: now.traders.map(({ name }) => [name, name]),
      },
      { name: 'asset', label: 'Asset', value: trading.account.instrument(mainGroup.symbol.value ?? '')?.quote },
      { name: 'amount', label: 'Available amount', type: 'number', hint: 'Excludes funds held for open orders.' },
    ],
    action: 'Set',
    done: 'Balance updated.',
  });
}

export function save({ saves }: SandboxState): Form {
  return calling('save', {
    title: 'Save state',
    inputs: [
      {
        name: 'name',
        label: 'Name',
        value: `save-${saves.length + 1}`,
        hint: 'Saved states are kept until the sandbox exits.',
      },
    ],
    action: 'Save',
    done: 'State saved.',
  });
}

export function restore(name: string): Form {
  return {
    title: `Restore ${name}`,
    text: `The clock, orders and balances revert to the saved state. ${DISCONNECTS}`,
    action: 'Restore',
    submit: () => drive('restore', { name }),
  };
}

export function reset({ seed }: SandboxState): Form {
  return {
    title: 'Reset sandbox',
    text: `The market restarts from the beginning. ${DISCONNECTS}`,
    inputs: [
      {
        name: 'seed',
        label: 'Seed',
        value: Number.isSafeInteger(seed) ? String(seed) : '',
        optional: true,
        hint: 'The seed determines the simulated prices.',
      },
    ],
    action: 'Reset',
    submit: (values) => drive('reset', filled({ seed: seedOf(values['seed']) })),
  };
}

export function showKey({ fixPort }: SandboxState, { name, url, key, secret }: SandboxTrader): Promise<void> {
  return showSecrets(
    `API key for ${name}`,
    { Address: url, Key: key, Secret: secret, 'FIX port': String(fixPort) },
    'This key works with the Binance API, the native Bourse API and FIX.',
  );
}

function calling(call: string, form: Omit<Form, 'submit'>): Form {
  return { ...form, submit: (values) => drive(call, filled(values)) };
}

function symbol(): Input {
  return { name: 'symbol', label: 'Instrument', value: mainGroup.symbol.value };
}
