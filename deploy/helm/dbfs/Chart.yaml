apiVersion: v2
name: dbfs
description: The distributed filesystem DBFS and its CSI driver
type: application
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">= 1.21.0-0"
