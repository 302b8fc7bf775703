using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Bench.Advice;

/// <summary>A world that no choice was made in.</summary>
/// <param name="Name">What is worse there, and how much: 1 is the worst that the choice saw of it.</param>
/// <param name="Axes">The uncertainties that are not as written, each with the one level that it has there.</param>
public sealed record HeldOutWorld(string Name, IReadOnlyList<Axis> Axes);

/// <summary>Draws worse worlds for a campaign: what the product thinks may get worse, and what stands under
/// <c>across</c>, in other combinations and degrees.</summary>
/// <remarks>
/// Uncertainties that get worse together (pools, keepers, shocks) are one trouble. In half of the worlds a trouble is
/// as written; in the others its degree lies between <see cref="Mild"/> and <see cref="Harsh"/>, where 0 is as written
/// and 1 the worst that the choice saw. A Latin hypercube draws them, so that few worlds cover all degrees.
/// </remarks>
public static class HeldOutWorlds
{
    /// <summary>Degrees: of what gets half worse, a fifth and two thirds; of shocks, a tenth and a quarter.</summary>
    private const double Mild = 0.45, Harsh = 1.25;

    /// <summary>The worlds; those in which nothing would be worse are left out.</summary>
    public static IReadOnlyList<HeldOutWorld> Draw(Campaign campaign, int count, ulong seed)
    {
        var system = new BoundSystem(campaign.Instances, campaign.Shocks, campaign.Crises, campaign.Correlations,
            new Dictionary<string, SpecMap>(), new Dictionary<string, SpecMap>());
        var troubles = Troubles(campaign, system);
        if (troubles.Count == 0)
        {
            return [];
        }

        var draws = new LatinHypercube(count, troubles.Count, seed);
        return [.. Enumerable.Range(0, count)
            .Select(w => troubles.Select((t, d) => (Trouble: t, Degree: DegreeOf(draws.Coordinate(w, d))))
                .Where(t => t.Degree > 0).ToList())
            .Where(worse => worse.Count > 0)
            .Select(worse => new HeldOutWorld(
                string.Join(", ", worse.Select(t => string.Create(
                    CultureInfo.InvariantCulture, $"{t.Trouble.Name} {t.Degree:0.0}"))),
                [.. worse.SelectMany(t => t.Trouble.Parts.Select(p => p.At(t.Degree, system)))]))];
    }

    private static double DegreeOf(double draw) => draw < 0.5 ? 0 : Mild + (Harsh - Mild) * (2 * draw - 1);

    private static List<Trouble> Troubles(Campaign campaign, BoundSystem system)
    {
        var problems = new Problems();
        var own = new WorldBinder(system, campaign.Sweep, new KeyReader(problems), new ValueReader(problems))
            .Read(null, [], isLimited: true);
        var asked = campaign.Worlds.IsAsked ? campaign.Worlds.Axes : [];

        // The first world in which one of the product's own uncertainties differs is the one named after it.
        var parts = own.Axes.Select((axis, a) => (Axis: axis, Expected: own.Expected[a],
                World: own.All.FirstOrDefault(w => w.Settings![a] != own.Expected[a]), Number: a))
            .Where(p => p.World is not null && asked.All(x => x.Name != p.Axis.Name));
        return
        [
            .. asked.Select((axis, a) => new Trouble(
                axis.Name, [new Part(axis, campaign.Worlds.Expected[a], Farthest(axis, campaign.Worlds.Expected[a]))])),
            .. parts.GroupBy(p => p.World!).Select(g => new Trouble(
                g.Key.Name, [.. g.Select(p => new Part(p.Axis, p.Expected, g.Key.Settings![p.Number]))])),
        ];
    }

    private static double Farthest(Axis axis, double expected) =>
        Enumerable.Range(0, axis.Levels).Select(axis.Value).MaxBy(v => Math.Abs(v - expected));

    private sealed record Trouble(string Name, IReadOnlyList<Part> Parts);

    private sealed record Part(Axis Axis, double Expected, double Worst)
    {
        /// <summary>The uncertainty at a degree: in equal ratios, or in equal steps where 0 or a sign is between;
        /// a choice is either as written or not.</summary>
        public Axis At(double degree, BoundSystem system)
        {
            if (Axis.Unit is null)
            {
                return Only(Worst);
            }

            var parameter = system.ParameterOf(Axis);
            var value = Expected * Worst > 0 ? Expected * Math.Pow(Worst / Expected, degree)
                : Expected + (Worst - Expected) * degree;
            return Only(Math.Clamp(parameter.Whole ? Math.Round(value) : value, parameter.Low, parameter.High));
        }

        private Axis Only(double value) =>
            Axis with { Listed = [value], Written = [Axis.Label(value)], Levels = 1 };
    }
}
