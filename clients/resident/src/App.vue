<script lang="ts">
import { onLineBack } from './platform/line'
import { openMovedPage } from './platform/moved'
import { readWaiting, sendAllAgain } from './api/write'
import { noteInterruptedFiles } from './report/latefiles'

export default {
  onLaunch() {
    readWaiting()
    noteInterruptedFiles()
    onLineBack(sendAllAgain)
  },
  onShow: sendAllAgain,
  onPageNotFound: openMovedPage,
}
</script>
<style src="./style.css"></style>
