using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.TimeSteps;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Bench.Survival;

/// <summary>The generator of stress cases that combine a campaign's uncertainties at new values.</summary>
/// <remarks>
/// The uncertainties are the declared ones, or else the uncertain inputs of the scenario. Each keeps its base
/// value in half of the cases. In the others it is uniform between the lowest and the highest value that the campaign
/// gives it. Uncertainties are drawn independently by Latin hypercube sampling, even if a stress direction moves
/// them together.
/// </remarks>
internal static class UnseenCases
{
    /// <summary>Returns a campaign with the uncertain inputs of its scenario, unless it declares its own.</summary>
    public static Campaign AddUncertainties(Campaign campaign)
    {
        if (campaign.StressCases.Axes.Count > 0 || campaign.Limits.Count == 0)
        {
            return campaign;
        }

        var inputs = UncertainInput.FindUnswept(campaign).ToList();
        var axes = inputs.ConvertAll(input => input.Axis with
        {
            ListedLevels = [input.StressedValue],
            LevelLabels = [input.Axis.FormatValue(input.StressedValue)],
        });
        var worst = new StressCase("all inputs stressed", [.. inputs.Select(input => input.StressedValue)]);
        var cases = new StressCaseSet(axes, [.. inputs.Select(input => input.BaseValue)], [worst]);
        var stressed = campaign with { StressCases = cases };
        return GridScheduler.Reschedule(stressed, ownCase: null, out _) ?? stressed;
    }

    /// <summary>Draws stress cases. In each of them, at least one uncertainty is stressed.</summary>
    public static IReadOnlyList<StressCase> Draw(StressCaseSet seen, int count, ulong seed)
    {
        var ranges = seen.Axes.Select((_, index) => GetValues(seen, index)).ToArray();
        int[] varied = [.. Enumerable.Range(0, ranges.Length).Where(index => ranges[index].Length > 1)];
        if (varied.Length == 0)
        {
            return [];
        }

        var draws = new LatinHypercube(count, 2 * varied.Length, seed);
        var cases = new List<StressCase>();
        for (var point = 0; point < count; point++)
        {
            double[] selectors = [.. varied.Select((_, dimension) => draws.Coordinate(point, 2 * dimension))];
            double[] settings = [.. seen.BaseValues];
            foreach (var (dimension, index) in varied.Index())
            {
                if (selectors[dimension] >= Math.Min(0.5, selectors.Max()))
                {
                    var position = draws.Coordinate(point, 2 * dimension + 1);
                    settings[index] = Pick(seen.Axes[index], ranges[index], seen.BaseValues[index], position);
                }
            }

            var changed = varied.Where(index => settings[index] != seen.BaseValues[index]);
            var name = string.Join(", ", changed.Select(index => seen.Axes[index].Text(settings[index])));
            cases.Add(new StressCase(name, settings));
        }

        return cases;
    }

    /// <summary>Returns the distinct values of an uncertainty in ascending order, including its base value.</summary>
    private static double[] GetValues(StressCaseSet seen, int index)
    {
        var axis = seen.Axes[index];
        var levels = axis.ListedLevels ?? [axis.From, axis.To];
        var inCases = seen.All.Select(stressCase => stressCase.Settings).OfType<double[]>().Select(all => all[index]);
        return [.. levels.Concat(inCases).Append(seen.BaseValues[index]).Distinct().Order()];
    }

    /// <summary>Maps a position in [0, 1) to a value. Values that cannot be interpolated are chosen whole.</summary>
    private static double Pick(Axis axis, double[] values, double baseValue, double position)
    {
        if (axis.Unit is null || values.Contains(Quantity.None))
        {
            double[] others = [.. values.Where(value => value != baseValue)];
            return others[(int)(position * others.Length)];
        }

        var value = values[0] + (values[^1] - values[0]) * position;
        var rounded = value > baseValue ? Math.Ceiling(value) : Math.Floor(value);
        return axis.IsInteger || axis.Setting?.IsInteger == true ? rounded : value;
    }
}
