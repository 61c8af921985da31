package cli

import (
	"strings"
	"testing"
)

func TestTableEndsALineWhereItIsTruncated(t *testing.T) {
	table := Table{Cells("NAME", "STATE", "AGE"), Cells("long-name", "Ready", "1d")}
	for width, want := range map[int]string{
		0:  "NAME        STATE   AGE\nlong-name   Ready   1d\n",
		22: "NAME        STATE   A…\nlong-name   Ready   1d\n",
		18: "NAME        STATE…\nlong-name   Ready…\n",
		17: "NAME        STAT…\nlong-name   Read…\n",
		15: "NAME        ST…\nlong-name   Re…\n",
		12: "NAME       …\nlong-name  …\n",
		6:  "NAME …\nlong-…\n",
	} {
		var out strings.Builder
		if table.Write(&out, width); out.String() != want {
			t.Errorf("width %d: got\n%swant\n%s", width, out.String(), want)
		}
	}
}
