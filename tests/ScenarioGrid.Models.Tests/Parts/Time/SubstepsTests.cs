using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Tests.Parts.Time;

public class SubstepsTests
{
    [Theory]
    [InlineData(3, 12, 1)]
    [InlineData(12, 12, 1)]
    [InlineData(12, 2, 3)]
    [InlineData(600, 12, 17)]
    [InlineData(3600, 12, 42)]
    [InlineData(31_536_000, 12, 256)]
    public void The_substeps_cover_the_tick_and_end_with_a_short_one(double seconds, double last, int count)
    {
        var substeps = new Substeps(last);
        substeps.Begin(new Tick(0, 1, seconds, 0, 8, default, default));

        Assert.Equal(count, substeps.Count);
        Assert.Equal(seconds, Enumerable.Range(0, count).Sum(index => substeps[index].Seconds), 1e-6);
        Assert.Equal(new Substep(0, Math.Min(last, seconds)), substeps[count - 1]);
    }
}
