using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Kernel.Components;

public class LaneTests
{
    [Fact]
    public void An_output_with_several_rows_cannot_be_a_measure()
    {
        Assert.Equal(3, Lane.Output<Number>(rows: 3).Rows);
        Assert.Throws<ArgumentException>(() => Lane.Output<Number>(aggregation: Aggregation.Max, rows: 3));
    }

    [Fact]
    public void A_lane_can_only_read_a_lane_with_the_same_row_count()
    {
        var source = Lane.Output<Number>(rows: 3);
        source.Attach(Vec.Width);
        source.AllRows[2 * Vec.Width] = 7;
        var reader = Lane.Input<Number>("slot.port", rows: 3);
        reader.Attach(source);
        Assert.Equal(7, reader[2, 0][0]);
        Assert.Throws<ArgumentException>(() => Lane.Input<Number>("slot.port").Attach(source));
    }

    [Fact]
    public void Every_lane_of_a_list_has_the_row_count_of_the_list()
    {
        var list = Lane.Inputs<Number>("slots.port", rows: 3);
        list.Resize(2);
        Assert.All([list[0], list[1]], lane => Assert.Equal(3, lane.Rows));
    }
}
