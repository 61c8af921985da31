"""Takes the place of OpenCV, which vLLM imports and uses only for videos."""
