using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>One random test scenario for a kind: its parameter values, tick settings and input signals.</summary>
internal sealed record PropertyCase(
    ComponentKind Kind, int Seed, double[] Values, double Onset, double TickSeconds, int Ticks, int Paths,
    int[] ListCounts, Lazy<InputSignals> LazyInputs)
{
    /// <summary>
    /// Limit on the simulated time. Some components simulate each blockchain block of a long tick, which is slow.
    /// </summary>
    private const int MaxSeconds = 36_000;

    private const int MinTicks = 12;

    /// <summary>Length below which no tick of an uneven grid is shortened, in seconds.</summary>
    private const double ShortestTick = 0.25;

    private static readonly double[] TickLengths = [1, 12, 60, 600, 3600];

    private static readonly double[] TickDivisors = [1, 1, 2, 5, 50, 300];

    /// <summary>The input signals. They are drawn at first use, as some checks read only the parameters.</summary>
    public InputSignals Inputs => LazyInputs.Value;

    /// <summary>The start of each tick followed by the horizon, or null if all ticks have the same length.</summary>
    private double[]? Boundaries { get; init; }

    /// <summary>Generates the scenario with the given number.</summary>
    /// <param name="subject">Kind under test.</param>
    /// <param name="seed">Number of the scenario.</param>
    /// <param name="ticks">Number of ticks, which is reduced if the ticks are long.</param>
    /// <param name="paths">Paths, a multiple of <see cref="Vec.MaxWidth"/>.</param>
    /// <param name="extraLength">
    /// An extra tick length that is exempt from the time limit. It reveals effects that take a long time to appear.
    /// </param>
    public static PropertyCase Draw(TestSubject subject, int seed, int ticks, int paths, double extraLength = 60)
    {
        var kind = subject.Kind;
        var caseSeed = ComputeSeed(kind.Name, seed);
        var random = new Random(caseSeed);
        var lengthIndex = random.Next(TickLengths.Length + 1);
        var seconds = lengthIndex == TickLengths.Length ? extraLength : TickLengths[lengthIndex];
        ticks = seconds == extraLength ? ticks : Math.Min(ticks, Math.Max(MinTicks, (int)(MaxSeconds / seconds)));
        var lists = kind.Slots.Where(s => s.IsList).ToDictionary(s => s.Name, _ => 1 + random.Next(4));
        int[] counts = [.. kind.Ports.Select(p => p.IsList ? lists[p.Route!.Slots[0]] : 1)];
        var values = ParameterDraw.Values(kind, random);
        var onset = Math.Floor(random.NextDouble() * ticks / 2) * seconds;
        var inputs = new Lazy<InputSignals>(() => InputSignals.Draw(subject, counts, caseSeed, ticks, seconds, paths));
        return new PropertyCase(kind, seed, values, onset, seconds, ticks, paths, counts, inputs);
    }

    /// <summary>
    /// Generates a scenario of the standard size, with 40 to 160 ticks depending on the seed. In every second scenario,
    /// the ticks differ in length.
    /// </summary>
    public static PropertyCase DrawStandard(TestSubject subject, int seed, int paths = 32)
    {
        var testCase = Draw(subject, seed, 40 + seed * 37 % 121, paths);
        return seed % 2 == 0 ? testCase.WithUnevenTicks() : testCase;
    }

    /// <summary>
    /// Returns true if a scenario uses the extra tick length, which can make it a hundred times slower.
    /// </summary>
    public static bool UsesExtraTickLength(ComponentKind kind, int seed) =>
        new Random(ComputeSeed(kind.Name, seed)).Next(TickLengths.Length + 1) == TickLengths.Length;

    /// <summary>Creates a random generator that is specific to this scenario and one purpose.</summary>
    public Random Random(int purpose) => new(ComputeSeed(Kind.Name, unchecked(Seed * 31 + purpose)));

    /// <summary>Creates the tick with the given index for a block of paths.</summary>
    public Tick TickAt(int index, int firstPath, int paths) => new(
        GetTime(index), firstPath, paths, PhiloxKey.Create((ulong)Seed, Kind.Name), PhiloxKey.Create((ulong)Seed, ""));

    /// <summary>Creates a new instance for a block of paths.</summary>
    public Instance Bind(int paths)
    {
        // An attack may choose unpinned tactics itself, so half of the scenarios pin them all.
        var instance = new Instance(Kind.Name, Kind) { PinnedTactics = Seed % 2 == 0 ? Kind.Tactics : [] };
        instance.Bind(Values, Onset, null, ListCounts, paths);
        return instance;
    }

    /// <summary>Formats everything needed to reproduce a failure.</summary>
    public string Describe(int tick = -1, int path = -1)
    {
        var values = string.Join(", ", Kind.Parameters.Select((p, i) => p.Choices is null
            ? FormattableString.Invariant($"{p.Name} = {Values[i]:R}")
            : $"{p.Name} = {p.Choices[(int)Values[i]]}"));
        var inputs = tick < 0 || tick >= Ticks || path < 0
            ? ""
            : $"\n  inputs at that tick and path: {Inputs.Describe(tick, path)}";
        var bound = Boundaries is null ? "" : "at most ";
        var time = tick < 0 || tick >= Ticks
            ? ""
            : FormattableString.Invariant($"\n  the tick runs from {GetTime(tick).Start} s to {GetTime(tick).End} s");
        return FormattableString.Invariant($"  scenario {Seed}: {Ticks} ticks of {bound}{TickSeconds} s, {Paths} paths")
            + FormattableString.Invariant($", onset {Onset} s")
            + $"\n  parameters: {values}{time}{inputs}";
    }

    /// <summary>Returns a copy whose tick length changes every few ticks, by factors of up to 300.</summary>
    private PropertyCase WithUnevenTicks()
    {
        var random = Random(purpose: 4);
        var boundaries = new double[Ticks + 1];
        var seconds = TickSeconds;
        for (var index = 0; index < Ticks; index++)
        {
            if (random.Next(5) == 0)
            {
                // Multiples of the shortest tick are added without rounding.
                var divisor = TickDivisors[random.Next(TickDivisors.Length)];
                seconds = Math.Ceiling(TickSeconds / divisor / ShortestTick) * ShortestTick;
            }

            boundaries[index + 1] = boundaries[index] + seconds;
        }

        return this with { Boundaries = boundaries, Onset = boundaries[(int)(Onset / TickSeconds)] };
    }

    private TickTime GetTime(int index)
    {
        var uniform = TickTime.Uniform(index, Ticks, TickSeconds);
        if (Boundaries is not { } boundaries)
        {
            return uniform;
        }

        return uniform with
        {
            Start = boundaries[index],
            End = boundaries[index + 1],
            Seconds = GetLength(index),
            PreviousStart = boundaries[index] - GetLength(Math.Max(index - 1, 0)),
            PreviousSeconds = GetLength(Math.Max(index - 1, 0)),
            NextSeconds = GetLength(Math.Min(index + 1, Ticks - 1)),
            Horizon = boundaries[Ticks],
        };

        double GetLength(int tick) => boundaries[tick + 1] - boundaries[tick];
    }

    /// <summary>Computes the FNV-1a hash of a name and a number, which is stable across runs and machines.</summary>
    private static int ComputeSeed(string name, int number)
    {
        var hash = 2166136261u;
        foreach (var c in name)
        {
            hash = (hash ^ c) * 16777619;
        }

        return unchecked((int)((hash ^ (uint)number) * 16777619) & int.MaxValue);
    }
}
