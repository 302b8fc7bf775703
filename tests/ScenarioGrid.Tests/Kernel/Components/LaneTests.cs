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

    [Theory]
    [InlineData(0)]
    [InlineData(-3)]
    [InlineData(4)]
    public void Each_path_reads_and_writes_only_its_chosen_row(int firstRow)
    {
        const int Rows = 5;
        var lane = Lane.State<Number>(0, Rows);
        lane.Attach(3 * Vec.Width);
        double[] expected = [.. Enumerable.Range(0, lane.AllRows.Length).Select(index => (double)index)];
        expected.CopyTo(lane.AllRows);
        double[] wanted = [.. Enumerable.Range(0, Vec.Width).Select(path => firstRow + path * 3.0 % 7)];

        var rows = lane.Choose(Vec.Load(wanted, 0), i: 1);
        lane.Scatter(rows, lane.Gather(rows) + rows.LookUp([1000, 2000, 3000, 4000, 5000]));

        foreach (var (path, row) in wanted.Select(row => Math.Clamp((int)row, 0, Rows - 1)).Index())
        {
            expected[row * lane.Paths + Vec.Width + path] += 1000 * (row + 1);
        }

        Assert.Equal(expected, lane.AllRows.ToArray());
        Assert.Throws<ArgumentException>(() => lane.Choose(4, 0).LookUp([1, 2]));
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
