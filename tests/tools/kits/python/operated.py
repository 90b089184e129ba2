"""The example, which prints what an operator asks for. usage: operated.py [FLAG]"""
import sys

import whitewater as ww
from adapter import Adapter


class Operated(Adapter):
    def change_members(self, wanted, is_joint):
        print("wanted", wanted.voters, wanted.learners, is_joint)

    def change_step(self, changes, is_joint):
        print("step", {id: change.name for id, change in changes.items()}, is_joint)

    def transfer_leadership(self, to):
        print("transfer", to)

    def peer_ended(self, peer, incarnation):
        print("ended", peer, incarnation)


FLAGS = ["MEMBERSHIP", "LEARNERS", "JOINT_CONSENSUS", "TRANSFER", "STREAMS", *sys.argv[1:]]
ww.serve(Operated, ww.Raft("operated", supports=ww.Supports(
    sum(ww.Supports[name].value for name in FLAGS))))
