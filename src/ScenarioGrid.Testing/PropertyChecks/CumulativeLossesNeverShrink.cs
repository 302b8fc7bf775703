namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The property that a port with a <see cref="CumulativeAttribute"/> never falls.</summary>
internal sealed class CumulativeLossesNeverShrink : ComponentProperty
{
    private const double RelativeTolerance = 1e-9;

    public override string Name => "cumulative losses never shrink";

    public override int Scenarios => 24;

    public override string? Check(TestSubject subject, int seed)
    {
        var trial = subject.GetTrial(seed);
        var rows = trial.Recording.Rows.Index().Where(row => row.Item.Info.IsCumulative);
        return rows.Select(row => FindFall(trial, row.Index)).FirstOrDefault(fall => fall is not null);
    }

    private static string? FindFall(Trial trial, int row)
    {
        var recording = trial.Recording;
        for (var tick = 0; tick < recording.Length - 1; tick++)
        {
            var before = recording.At(tick, row);
            var after = recording.At(tick + 1, row);
            for (var path = 0; path < recording.Paths; path++)
            {
                if (before[path] - after[path] > RelativeTolerance * Math.Max(Math.Abs(before[path]), 1))
                {
                    var fall = new Difference(tick, recording.GetRowName(row), path, before[path], after[path]);
                    return DescribeDivergence(trial.Case, "a loss that shrinks needs [Peak]", fall);
                }
            }
        }

        return null;
    }
}
