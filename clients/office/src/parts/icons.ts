// The Lucide icons that the console uses, as SVG, by their names in Lucide.
import activity from 'lucide-static/icons/activity.svg?raw'
import arrowLeftRight from 'lucide-static/icons/arrow-left-right.svg?raw'
import arrowRight from 'lucide-static/icons/arrow-right.svg?raw'
import arrowUpDown from 'lucide-static/icons/arrow-up-down.svg?raw'
import banknote from 'lucide-static/icons/banknote.svg?raw'
import building from 'lucide-static/icons/building.svg?raw'
import calendarPlus from 'lucide-static/icons/calendar-plus.svg?raw'
import chartColumn from 'lucide-static/icons/chart-column.svg?raw'
import check from 'lucide-static/icons/check.svg?raw'
import checkCheck from 'lucide-static/icons/check-check.svg?raw'
import chevronDown from 'lucide-static/icons/chevron-down.svg?raw'
import chevronRight from 'lucide-static/icons/chevron-right.svg?raw'
import circle from 'lucide-static/icons/circle.svg?raw'
import circleArrowRight from 'lucide-static/icons/circle-arrow-right.svg?raw'
import circleCheck from 'lucide-static/icons/circle-check.svg?raw'
import clipboardCheck from 'lucide-static/icons/clipboard-check.svg?raw'
import clipboardList from 'lucide-static/icons/clipboard-list.svg?raw'
import clock from 'lucide-static/icons/clock.svg?raw'
import clockAlert from 'lucide-static/icons/clock-alert.svg?raw'
import doorOpen from 'lucide-static/icons/door-open.svg?raw'
import download from 'lucide-static/icons/download.svg?raw'
import ellipsis from 'lucide-static/icons/ellipsis.svg?raw'
import eye from 'lucide-static/icons/eye.svg?raw'
import fileText from 'lucide-static/icons/file-text.svg?raw'
import flag from 'lucide-static/icons/flag.svg?raw'
import hardHat from 'lucide-static/icons/hard-hat.svg?raw'
import heading from 'lucide-static/icons/heading.svg?raw'
import hourglass from 'lucide-static/icons/hourglass.svg?raw'
import house from 'lucide-static/icons/house.svg?raw'
import inbox from 'lucide-static/icons/inbox.svg?raw'
import keyboard from 'lucide-static/icons/keyboard.svg?raw'
import layers from 'lucide-static/icons/layers.svg?raw'
import listChecks from 'lucide-static/icons/list-checks.svg?raw'
import listOrdered from 'lucide-static/icons/list-ordered.svg?raw'
import listTodo from 'lucide-static/icons/list-todo.svg?raw'
import lock from 'lucide-static/icons/lock.svg?raw'
import map from 'lucide-static/icons/map.svg?raw'
import megaphone from 'lucide-static/icons/megaphone.svg?raw'
import messageSquareWarning from 'lucide-static/icons/message-square-warning.svg?raw'
import paperclip from 'lucide-static/icons/paperclip.svg?raw'
import pencilLine from 'lucide-static/icons/pencil-line.svg?raw'
import phone from 'lucide-static/icons/phone.svg?raw'
import pin from 'lucide-static/icons/pin.svg?raw'
import plus from 'lucide-static/icons/plus.svg?raw'
import printer from 'lucide-static/icons/printer.svg?raw'
import scrollText from 'lucide-static/icons/scroll-text.svg?raw'
import search from 'lucide-static/icons/search.svg?raw'
import settings from 'lucide-static/icons/settings.svg?raw'
import smile from 'lucide-static/icons/smile.svg?raw'
import stamp from 'lucide-static/icons/stamp.svg?raw'
import table from 'lucide-static/icons/table.svg?raw'
import triangleAlert from 'lucide-static/icons/triangle-alert.svg?raw'
import undo2 from 'lucide-static/icons/undo-2.svg?raw'
import userCog from 'lucide-static/icons/user-cog.svg?raw'
import userRound from 'lucide-static/icons/user-round.svg?raw'
import userRoundSearch from 'lucide-static/icons/user-round-search.svg?raw'
import userRoundX from 'lucide-static/icons/user-round-x.svg?raw'
import users from 'lucide-static/icons/users.svg?raw'
import vote from 'lucide-static/icons/vote.svg?raw'
import wallet from 'lucide-static/icons/wallet.svg?raw'
import zoomIn from 'lucide-static/icons/zoom-in.svg?raw'

export const icons = {
  activity,
  'arrow-left-right': arrowLeftRight,
  'arrow-right': arrowRight,
  'arrow-up-down': arrowUpDown,
  banknote,
  building,
  'calendar-plus': calendarPlus,
  'chart-column': chartColumn,
  check,
  'check-check': checkCheck,
  'chevron-down': chevronDown,
  'chevron-right': chevronRight,
  circle,
  'circle-arrow-right': circleArrowRight,
  'circle-check': circleCheck,
  'clipboard-check': clipboardCheck,
  'clipboard-list': clipboardList,
  clock,
  'clock-alert': clockAlert,
  'door-open': doorOpen,
  download,
  ellipsis,
  eye,
  'file-text': fileText,
  flag,
  'hard-hat': hardHat,
  heading,
  hourglass,
  house,
  inbox,
  keyboard,
  layers,
  'list-checks': listChecks,
  'list-ordered': listOrdered,
  'list-todo': listTodo,
  lock,
  map,
  megaphone,
  'message-square-warning': messageSquareWarning,
  paperclip,
  'pencil-line': pencilLine,
  phone,
  pin,
  plus,
  printer,
  'scroll-text': scrollText,
  search,
  settings,
  smile,
  stamp,
  table,
  'triangle-alert': triangleAlert,
  'undo-2': undo2,
  'user-cog': userCog,
  'user-round': userRound,
  'user-round-search': userRoundSearch,
  'user-round-x': userRoundX,
  users,
  vote,
  wallet,
  'zoom-in': zoomIn,
}

export type IconName = keyof typeof icons
