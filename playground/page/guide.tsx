/** The text of the running story, with its question. */
import type { Player } from '../run/player.ts'
import type { Chapter } from '../run/story.ts'
import { focusStage } from './keys.ts'
import { stories } from './stories.ts'

interface GuideProps {
  readonly player: Player
  readonly chapter: Chapter
}

export function Guide({ player, chapter }: GuideProps) {
  const { story, answers, begins } = chapter
  const { nowMs } = player
  const at = chapter.stepAt(nowMs)
  const step = story.steps[at]
  const question = chapter.questionAt(nowMs)
  const given = answers.get(at) ?? null
  const place = stories.indexOf(story)
  const next = stories[place + 1]
  const isOver = chapter.isWhole && nowMs >= (begins.at(-1) ?? Infinity)
  const choose = (choice: number): void => {
    focusStage()
    player.answer(choice)
  }
  const leave = (): void => {
    focusStage()
    player.change((scenario) => scenario)
    player.play(true)
  }
  return (
    <section class="guide" aria-labelledby="title">
      <h1 id="title">{story.title}</h1>
      <ol class="steps" aria-hidden="true">
        {story.steps.map((_, one) => (
          <li key={one} class={one < at || isOver ? 'told' : one === at ? 'telling' : ''} />
        ))}
      </ol>
      <div class="telling" aria-live="polite">
        {question === null ? (
          <p>
            {given !== null && step?.question !== undefined && (
              <b>
                {given === step.question.right
                  ? 'Right. '
                  : `Not quite. The answer is “${step.question.answers[step.question.right]}”. `}
              </b>
            )}
            {step?.text}
          </p>
        ) : (
          <>
            <p class="question">{question.text}</p>
            <div class="answers">
              {question.answers.map((answer, choice) => (
                <button key={answer} type="button" onClick={() => choose(choice)}>
                  {answer}
                </button>
              ))}
            </div>
          </>
        )}
      </div>
      {isOver && (
        <p class="next">
          {next !== undefined && <a href={`#story=${next.id}`}>{`Next: ${next.title}`}</a>}
          <button type="button" onClick={leave}>
            Play on without a guide
          </button>
        </p>
      )}
    </section>
  )
}

export function StoryList({ current }: { readonly current: string | undefined }) {
  return (
    <nav aria-label="Stories">
      <h2>Short stories</h2>
      <ol>
        {stories.map(({ id, title }) => (
          <li key={id}>
            <a href={`#story=${id}`} aria-current={id === current ? 'page' : undefined}>
              {title}
            </a>
          </li>
        ))}
      </ol>
      <a class="free" href="#">
        Start a run without a story
      </a>
    </nav>
  )
}
