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
    public void Lanes_that_are_declared_alike_change_independently()
    {
        var changed = Lane.Push<Number>("slot.port");
        var other = Lane.Push<Number>("slot.port");

        changed.SenderCount = 3;
        changed.UseRowCountOf(Lane.Inbox<Number>(rows: 5));
        changed.Attach(Vec.Width);

        Assert.Equal((3, 5, "slot.port"), (changed.SenderCount, changed.Rows, changed.Route));
        Assert.Equal((1, 1), (other.SenderCount, other.Rows));
    }

    [Fact]
    public void Every_lane_keeps_its_declaration_among_very_many()
    {
        var lanes = Enumerable.Range(0, 30_000).Select(k => Lane.Input<Number>($"slot.port{k}", fallback: k)).ToList();

        Assert.All(lanes, (lane, k) => Assert.Equal(($"slot.port{k}", (double?)k), (lane.Route, lane.Fallback)));
        Assert.Null(Lane.Input<Number>("slot.port0").Fallback);
        Assert.False(double.IsNegative(Lane.State<Number>(0).Initial));
        Assert.True(double.IsNegative(Lane.State<Number>(-0.0).Initial));
    }

    [Fact]
    public void A_state_can_have_rows_for_each_instance_of_a_list()
    {
        var list = Lane.Inputs<Number>("slot.port");
        var state = Lane.StateTable<Number>(list, rowsPerItem: 3);

        list.Resize(40);
        state.Attach(Vec.Width);

        Assert.Equal(120 * Vec.Width, state.AllRows.Length);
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
