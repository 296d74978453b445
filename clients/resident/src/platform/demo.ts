// The sample owners of `gongdi demo`. Only a browser outside WeChat asks for them.
import { ref } from 'vue'
import { inWechatBrowser } from './login'

interface DemoOwners {
  trial: { openid: string } // has yet to answer a poll
  resident: { openid: string } // has an owners' vote and a lift before her
  lift_owners: string[] // a stairwell's organiser, and its compensated ground floor
}

export const demoOwners = ref<DemoOwners>()

// #ifdef H5
/** loadDemoOwners finds none on any server but the demo. */
export function loadDemoOwners(): void {
  if (inWechatBrowser || demoOwners.value) return
  uni.request({
    url: '/_demo/logins',
    success: (answer) => {
      if (answer.statusCode === 200) demoOwners.value = answer.data as DemoOwners
    },
  })
}
// #endif
