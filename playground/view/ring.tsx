/** A cluster as a ring, with its messages on their way and, in the middle, the resource that its leader writes to. */
import { useMemo, useRef } from 'preact/hooks'
import type { MessageFacts, Pair, PeerFacts, ResourceFacts, WriteFacts } from './facts.ts'
import { between, frameOf, placeOf, type Point } from './geometry.ts'
import { colourClass, Peer } from './peer.tsx'

export interface RingProps {
  readonly label: string
  readonly peers: readonly PeerFacts[]
  readonly messages: readonly MessageFacts[]
  /** Links that carry nothing, in at least one direction. */
  readonly cuts: readonly Pair[]
  readonly resource?: ResourceFacts | undefined
  /** The effect of a click on this peer; absent: none. */
  readonly deedOf?: ((peer: PeerFacts) => string) | undefined
  readonly onPeer?: ((peer: PeerFacts) => void) | undefined
  readonly onLink?: ((pair: Pair) => void) | undefined
  readonly onMessage?: ((message: MessageFacts) => void) | undefined
}

export function Ring(props: RingProps) {
  const { label, peers, messages, cuts, resource, deedOf, onPeer, onLink, onMessage } = props
  const places = peers.map((_, at) => placeOf(at, peers.length))
  const lastIndex = Math.max(0, ...peers.map(({ log }) => log?.last ?? 0))
  const frame = { viewBox: frameOf(places) }
  // Three layers, so that the browser paints only messages and writes again for each frame.
  return (
    <div class={`ring peers-${peers.length}`} role="group" aria-label={label}>
      <svg {...frame}>
        <Links ids={peers.map(({ id }) => id)} places={places} cuts={cuts} onLink={onLink} />
        {resource !== undefined && <Resource resource={resource} />}
      </svg>
      <svg class="moving" {...frame} aria-hidden="true">
        {messages.map((message) => (
          <Message
            key={message.key}
            message={message}
            at={between(places[message.from]!, places[message.to]!, message.way)}
            onPress={onMessage === undefined ? undefined : () => onMessage(message)}
          />
        ))}
        {resource?.writes.map((write) => (
          <Write key={write.key} write={write} from={places[write.from]!} />
        ))}
      </svg>
      <svg {...frame}>
        {peers.map((peer, at) => (
          <Peer
            key={peer.id}
            peer={peer}
            place={places[at]!}
            count={peers.length}
            lastIndex={lastIndex}
            deed={deedOf?.(peer)}
            onPress={onPeer === undefined ? undefined : () => onPeer(peer)}
          />
        ))}
      </svg>
    </div>
  )
}

interface LinksProps extends Pick<RingProps, 'cuts' | 'onLink'> {
  readonly ids: readonly string[]
  readonly places: readonly Point[]
}

/** There are many, and they seldom change, so they are not made again for each frame. */
function Links({ ids, places, cuts, onLink }: LinksProps) {
  const press = useRef(onLink)
  press.current = onLink
  const canPress = onLink !== undefined
  return useMemo(() => {
    const pairs = ids.flatMap((_, one) => ids.slice(one + 1).map((__, at): Pair => [one, one + 1 + at]))
    return pairs.map(([one, other]) => {
      const isCut = cuts.some(([a, b]) => a === one && b === other)
      return (
        <Link
          key={`${one} ${other}`}
          ends={[places[one]!, places[other]!]}
          isCut={isCut}
          title={`${isCut ? 'Mend' : 'Cut'} the link between ${ids[one]} and ${ids[other]}`}
          onPress={canPress ? () => press.current?.([one, other]) : undefined}
        />
      )
    })
  }, [ids.join(), cuts.join(), canPress])
}

interface LinkProps {
  readonly ends: readonly [Point, Point]
  readonly isCut: boolean
  readonly title: string
  readonly onPress: (() => void) | undefined
}

/** Keyboards reach the same by the tool that cuts peers off. */
function Link({ ends: [[x1, y1], [x2, y2]], isCut, title, onPress }: LinkProps) {
  const line = { x1, y1, x2, y2 }
  return (
    <g class={isCut ? 'link cut' : 'link'} onClick={onPress} aria-hidden="true">
      <line class="reach" {...line}>
        {onPress !== undefined && <title>{title}</title>}
      </line>
      <line class="wire" {...line} />
      {isCut && (
        <path
          class="scissors"
          d="M-5-5 5 5M5-5-5 5"
          transform={`translate(${(x1 + x2) / 2} ${(y1 + y2) / 2})`}
        />
      )}
    </g>
  )
}

interface MessageProps {
  readonly message: MessageFacts
  readonly at: Point
  readonly onPress: (() => void) | undefined
}

function Message({ message: { tone, text, isLost }, at: [x, y], onPress }: MessageProps) {
  return (
    <g class={`message ${tone} ${isLost ? 'lost' : ''}`} transform={`translate(${x} ${y})`} onClick={onPress}>
      <title>{text}</title>
      {onPress !== undefined && <circle class="reach" r="13" />}
      <circle class="dot" r={tone === 'routine' ? 3.6 : 7.5} />
      {tone === 'yes' && <path d="M-3 0-1 2.4 3.2-2.4" />}
      {tone === 'no' && <path d="M-2.4-2.4 2.4 2.4M2.4-2.4-2.4 2.4" />}
      {tone === 'question' && <text y="3.6">?</text>}
    </g>
  )
}

/** The resource in the middle of the ring. */
function Resource({ resource: { token, colour, isGuarded, writes } }: { readonly resource: ResourceFacts }) {
  const isHurt = writes.some(({ verdict }) => verdict === 'harmful')
  return (
    <g
      class={`resource ${token === null ? '' : colourClass(colour)} ${isHurt ? 'hurt' : ''}`}
      aria-hidden="true"
    >
      {isGuarded && <circle class="guard" r="38" />}
      <path class="body" d="M-22-15v30c0 5 10 9 22 9s22-4 22-9v-30" />
      <ellipse class="body" cy="-15" rx="22" ry="8" />
      <text y="7">{token ?? 'empty'}</text>
      <title>
        {isGuarded ? 'The resource refuses writes with an old token.' : 'The resource takes every write.'}
      </title>
    </g>
  )
}

interface WriteProps {
  readonly write: WriteFacts
  readonly from: Point
}

/** It stops at the guard, in front of the resource. Only a harmful one gets in. */
function Write({ write: { way, colour, verdict }, from: [left, top] }: WriteProps) {
  const part = verdict === 'harmful' ? 0.1 : 0.75 - 0.5 * way
  return (
    <g
      class={`write ${colourClass(colour)} ${verdict}`}
      transform={`translate(${left * part} ${top * part})`}
    >
      <rect x="-5" y="-5" width="10" height="10" rx="2" transform="rotate(45)" />
      {verdict === 'refused' && <path d="M-7-7 7 7M7-7-7 7" />}
    </g>
  )
}
