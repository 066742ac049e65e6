import { html, nothing } from 'lit';
import type { ChatRoom } from '../../../clients/typescript/src/bourse.ts';
import { trading } from '../account/trading.ts';
import { field, iconButton } from '../kit/controls.ts';
import { openDialog } from '../kit/dialog.ts';

const { chat } = trading.bourse;

/** The one call that a dialog has in flight, and its error. */
class Attempt {
  error: string | undefined;
  private isBusy = false;

  run(call: () => Promise<unknown>, update: () => void): void {
    if (!this.isBusy) {
      this.isBusy = true;
      this.error = undefined;
      void call()
        .catch((error: Error) => (this.error = error.message))
        .finally(() => {
          this.isBusy = false;
          update();
        });
    }
  }
}

/** Asks for a name and creates the room. */
export function openNewRoom(): Promise<ChatRoom | undefined> {
  const attempt = new Attempt();
  return openDialog<ChatRoom>('New room', (close, update) => {
    const create = submitted((input) => attempt.run(() => chat.create(input.value.trim()).then(close), update));
    const name = html`<input required maxlength="32" autocomplete="off" autofocus />`;
    return html`<form class="stack" @submit=${create}>
      ${field('Name', name, { hint: 'Only the members that you add can read this room.', error: attempt.error })}
      <div class="actions"><button class="button primary">Create</button></div>
    </form>`;
  });
}

/** Shows the members. The owner adds and removes them, and anybody can leave. */
export function openMembers(room: ChatRoom, user: string): Promise<void> {
  const attempt = new Attempt();
  let { members } = room;
  return openDialog(`Members of ${room.name}`, (close, update) => {
    const isOwner = members[0] === user;
    const add = submitted((input) =>
      attempt.run(async () => {
        ({ members } = await chat.add(room.id, input.value.trim().toLowerCase()));
        input.value = '';
      }, update),
    );
    const remove = (member: string): void =>
      attempt.run(async () => {
        ({ members } = await chat.remove(room.id, member));
        if (member === user) {
          close();
        }
      }, update);
    const beside = (member: string): unknown => {
      if (member === members[0]) {
        return html`<span class="quiet">Owner</span>`;
      }
      return isOwner ? iconButton('trash', `Remove ${member}`, () => remove(member)) : nothing;
    };
    const name = html`<input required maxlength="64" autocomplete="off" autofocus ?disabled=${!isOwner} />`;
    const hint = isOwner ? 'New members can see earlier messages.' : 'Only the owner can add members.';
    return html`<form class="stack" @submit=${add}>
      <ul class="chat-members">
        ${members.map((member) => html`<li>${member} ${beside(member)}</li>`)}
      </ul>
      ${field('Username', name, { hint, error: attempt.error })}
      <div class="actions">
        <button type="button" class="button danger" @click=${() => remove(user)}>
          ${members.length === 1 ? 'Delete room' : 'Leave room'}
        </button>
        <button class="button primary" ?disabled=${!isOwner}>Add</button>
      </div>
    </form>`;
  });
}

/** Handles a form with one input. */
export function submitted(handle: (input: HTMLInputElement) => void): (event: SubmitEvent) => void {
  return (event) => {
    event.preventDefault();
    handle((event.currentTarget as HTMLFormElement).querySelector('input') as HTMLInputElement);
  };
}
