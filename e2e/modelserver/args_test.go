package modelserver

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestFromArgs(t *testing.T) {
	type result struct {
		Options Options
		Port    int
		Err     string
	}
	tests := map[string]struct {
		args []string
		want result
	}{
		"flag and value in separate arguments": {
			args: []string{"--model", "/data/m", "--served-model-name", "llm", "--port", "9000", "--dtype", "auto"},
			want: result{Options: Options{Models: []string{"llm"}, Root: "/data/m"}, Port: 9000},
		},
		"flag and value in one argument": {
			args: []string{"--model=/data/m", "--served-model-name=llm", "--port=9000"},
			want: result{Options: Options{Models: []string{"llm"}, Root: "/data/m"}, Port: 9000},
		},
		"defaults of the name and the port": {
			args: []string{"--model", "/data/m"},
			want: result{Options: Options{Models: []string{"/data/m"}, Root: "/data/m"}, Port: 8000},
		},
		"several names": {
			args: []string{"--served-model-name", "a", "b", "--model", "m"},
			want: result{Options: Options{Models: []string{"a", "b"}, Root: "m"}, Port: 8000},
		},
		"the last of two equal flags applies": {
			args: []string{"--model", "m", "--port", "1", "--port", "2"},
			want: result{Options: Options{Models: []string{"m"}, Root: "m"}, Port: 2},
		},
		"the model as an argument of serve": {
			args: []string{"vllm", "serve", "m", "--port", "9000"},
			want: result{Options: Options{Models: []string{"m"}, Root: "m"}, Port: 9000},
		},
		"the model as a flag of serve": {
			args: []string{"vllm", "serve", "--model", "m"},
			want: result{Options: Options{Models: []string{"m"}, Root: "m"}, Port: 8000},
		},
		"a program that is not a model server": {
			args: []string{"sleep", "infinity"},
			want: result{Port: 8000, Err: ErrNoModel.Error()},
		},
		"a port that is not a number": {args: []string{"--model", "m", "--port", "x"}, want: result{Err: `--port is "x"; use a number from 1 to 65535`}},
		"a port that is too high":     {args: []string{"--model", "m", "--port=65536"}, want: result{Err: `--port is "65536"; use a number from 1 to 65535`}},
		"a flag at the end":           {args: []string{"--model"}, want: result{Err: "--model has no value"}},
		"a flag followed by a flag":   {args: []string{"--model", "--port", "1"}, want: result{Err: "--model has no value"}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			o, port, err := FromArgs(tc.args)
			got := result{Options: o, Port: port}
			if err != nil {
				got.Err = err.Error()
			}
			if diff := cmp.Diff(tc.want, got, cmp.AllowUnexported(Options{})); diff != "" {
				t.Errorf("FromArgs(%q) (-want +got):\n%s", tc.args, diff)
			}
		})
	}
}
