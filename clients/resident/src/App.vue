<script lang="ts">
import { onLineBack } from './platform/line'
import { readWaiting, sendAllAgain } from './api/write'
import { noteInterruptedFiles } from './report/latefiles'

export default {
  onLaunch() {
    readWaiting()
    noteInterruptedFiles()
    onLineBack(sendAllAgain)
  },
  onShow: sendAllAgain,
}
</script>
<style src="./style.css"></style>
