apiVersion: v2
name: tallygate
description: A payment webhook gateway that stores each event once, acknowledges after commit, and then delivers it.
type: application
version: 0.13.0
appVersion: 0.13.0
kubeVersion: ">=1.27.0-0"
