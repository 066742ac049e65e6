import { closeOn, poll } from '../kit/schedule.ts';
import { server } from '../rest.ts';
import { markets } from './markets.ts';
import { VolumeProfile } from './volume-profile.ts';

/** Returns the volume profile of an instrument, which stays current until the signal aborts. */
export function followProfile(symbol: string, loaded: () => void, until: AbortSignal): VolumeProfile {
  const profile = new VolumeProfile(server, loaded, until);
  const update = (): void => {
    const market = markets.get(symbol);
    if (market !== undefined) {
      profile.update(market, performance.now());
    }
  };
  closeOn(until, markets.watch(symbol, update));
  poll(1_000, update, until);
  return profile;
}
