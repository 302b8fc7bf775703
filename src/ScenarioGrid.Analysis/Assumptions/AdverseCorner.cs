using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>The search for the worst combination of the ends of the ranges under <c>assumptions</c>.</summary>
/// <remarks>Random draws miss such a corner. Its direction is measured, because it can differ between limits.</remarks>
internal sealed class AdverseCorner(VariedCase varied)
{
    private const int MaxCorners = 32;

    /// <summary>The number of corners that get all paths if the first paths do not separate them.</summary>
    private const int MaxTies = 4;

    private readonly Assumption[] _listed = Array.FindAll(varied.Assumptions, assumption => assumption.IsListed);

    private bool IsComplete => _listed.Aggregate(1.0, (count, input) => count * input.Ends.Length) <= MaxCorners;

    /// <summary>Returns the corners that differ from the stated values, or a sample if there are many.</summary>
    public List<double[]> ListChanged() =>
        [.. (IsComplete ? ListCorners() : SampleCorners()).Where(corner => varied.Set(corner).Any())];

    /// <summary>Simulates the worst corners for some limits. A listed value that is unusable gives an error.</summary>
    public List<(double[] Values, CellResult Result)> Run(IEnumerable<int> limits, ICaseRunner runner)
    {
        List<(double[] Values, CellResult Result)> Simulate(List<double[]> chosen, int paths) =>
            [.. chosen.Zip(runner.Run(chosen.ConvertAll(values => varied.CreateRequest(varied.Set(values), paths))))];

        var corners = ListChanged();
        if (corners.Count == 0)
        {
            return [];
        }

        var pilot = Simulate(corners, varied.PilotPaths);
        var valid = pilot.FindAll(corner => corner.Result.Error is null);
        bool IsTried(int input, double value) =>
            value == _listed[input].Range.Value || valid.Exists(corner => corner.Values[input] == value);
        var faults = pilot.Except(valid).Where(corner =>
            !VariedCase.ViolatesConstraint(corner.Result) || !corner.Values.Index().All(v => IsTried(v.Index, v.Item)));
        if (faults.Take(1).ToList() is [_] fault)
        {
            return fault;
        }

        // A breach is only accepted early if it is so common that the choice among the corners cannot explain it.
        bool IsObvious(CellResult result) => limits.Any(limit =>
            new LimitSample(varied.Campaign, limit, result) is { IsClearBreach: true } sample && sample.IsClear(4));
        if (valid.FindAll(corner => IsObvious(corner.Result)) is [var obvious, ..])
        {
            return [obvious];
        }

        var worst = limits.SelectMany(limit => FindWorst(valid, limit)).Distinct().ToList();
        return Simulate(worst, varied.Stated.Paths).FindAll(corner => !VariedCase.ViolatesConstraint(corner.Result));
    }

    private IEnumerable<double[]> FindWorst(List<(double[] Values, CellResult Result)> pilot, int limit)
    {
        var samples = pilot.ConvertAll(c => (c.Values, Sample: new LimitSample(varied.Campaign, limit, c.Result)));
        var ties = samples.GroupBy(corner => corner.Sample.Harm, corner => corner.Values).MaxBy(group => group.Key)!;

        // A sample of the corners probably lacks the worst, so the ends that are worse on average are combined too.
        double FindAdverseEnd(Assumption input, int index) => samples.GroupBy(corner => corner.Values[index])
            .MaxBy(group => group.Aggregate(0.0, (sum, corner) => sum + corner.Sample.MeanHarm) / group.Count())!.Key;
        return IsComplete ? ties.Take(MaxTies) : [ties.First(), [.. _listed.Select(FindAdverseEnd)]];
    }

    private IEnumerable<double[]> ListCorners() => _listed.Aggregate(
        (IEnumerable<double[]>)[[]],
        (corners, input) => corners.SelectMany(corner => input.Ends.Select(end => (double[])[.. corner, end])));

    /// <summary>Returns the corner that is likely to be the worst, followed by random ones.</summary>
    private IEnumerable<double[]> SampleCorners()
    {
        var key = PhiloxKey.Create(varied.Campaign.Seed, "corners");
        for (var corner = 0u; corner < MaxCorners; corner++)
        {
            uint Choose(int input) => corner == 0 ? 0 : Philox.Generate(new(corner, (uint)input, 0, 0), key).W0;
            yield return [.. _listed.Select((input, index) => input.Ends[Choose(index) % input.Ends.Length])];
        }
    }
}
