/** The profiles of the products that use hashicorp/raft. ../formats/hashicorp.ts reads their lines. */
import type { SystemProfile } from './systemProfile.ts';

const library: SystemProfile = {
  product: 'other',
  electionTimeoutMs: 1000,
  reactions: {
    followerTimeout: 3,
    quorumWindow: 0.5,
    leaderAfterFollower: 0.5,
    followerAfterLeader: 3,
    followerSilence: 3.5,
    leaderSilence: 1,
  },
  followerNamesLeader: 'whenLost',
  noticesClose: 'onNextRequest',
  leaderLogsMembers: true,
  hasLeaderLease: true,
  transferOmits: 'start',
};

export const hashicorpProfiles: readonly SystemProfile[] = [
  { ...library, product: 'nomad', signature: /\bnomad[.:"]/ },
  // A sealed Vault doesn't listen.
  {
    ...library,
    product: 'vault',
    signature: /\bstorage\.raft|\bcore: |"@module":"core[".]/,
    electionTimeoutMs: 5000,
    runsWithoutListening: true,
  },
  { ...library, product: 'consul', signature: /\bagent\.server|\bconsul: /, electionTimeoutMs: 5000 },
  library,
];
