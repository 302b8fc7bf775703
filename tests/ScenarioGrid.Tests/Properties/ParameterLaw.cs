using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Tests.Properties;

/// <summary>A parameter that moves nothing is a lie: in some scenario another value gives other bits.</summary>
internal sealed class EveryParameterMatters : Law
{
    private const int Attempts = 320, Ticks = 60, Paths = 16, LongestTick = 21_600;

    public override string Name => "every parameter matters";

    public override int Scenarios => 1;

    public override string? BrokenBy(ComponentKind kind, int seed)
    {
        // One scenario is enough: the long ones come last, for what shows in no other.
        var attempts = Enumerable.Range(seed * 1000, Attempts).OrderBy(n => LawCase.HasLongest(kind, n)).Select(n =>
            new Trial(() => LawCase.Draw(kind, n, Ticks, Paths, LongestTick))).ToArray();
        var dead = Enumerable.Range(0, kind.Parameters.Count).SelectMany(p => Dead(kind, p, attempts)).ToArray();
        return dead.Length == 0 ? null
            : $"  {string.Join("\n  ", dead)}\n  tried in {Attempts} random scenarios";
    }

    private static IEnumerable<string> Dead(ComponentKind kind, int parameter, Trial[] attempts)
    {
        var p = kind.Parameters[parameter];
        if (p.Choices is null)
        {
            return attempts.Any(a => Moves(a, parameter)) ? []
                : [$"parameter {p.Name} moves no output or push"];
        }

        // Two choices that never differ are one choice too many.
        return from second in Enumerable.Range(1, p.Choices.Count - 1)
               from first in Enumerable.Range(0, second)
               where !attempts.Any(a => Differ(a, parameter, first, second))
               select $"parameter {p.Name}: {p.Choices[first]} and {p.Choices[second]} never differ";
    }

    private static bool Moves(Trial attempt, int parameter)
    {
        // Ends of the range move most; values between them are drawn too, as an end may be where a parameter is off.
        var law = attempt.Case;
        var p = law.Kind.Parameters[parameter];
        var value = law.Seed % 3 == 0 ? p.Low : p.High;
        var values = law.Seed % 3 == 2 || value == law.Values[parameter]
            || ParameterDraw.IsStructural(law.Kind, parameter)
            ? ParameterDraw.Other(law.Kind, law.Values, parameter, law.Random(parameter))
            : ParameterDraw.With(law.Kind, law.Values, parameter, value);
        return values is not null
            && new LawRun(law with { Values = values }, Paths).IsSeenToPartFrom(attempt.Recording);
    }

    private static bool Differ(Trial attempt, int parameter, int first, int second)
    {
        var law = attempt.Case;
        if (ParameterDraw.With(law.Kind, law.Values, parameter, first) is not { } one
            || ParameterDraw.With(law.Kind, law.Values, parameter, second) is not { } two)
        {
            return false;
        }

        // The scenario itself has one of the choices, often one of these.
        (one, two) = law.Values[parameter] == second ? (two, one) : (one, two);
        var recording = one.SequenceEqual(law.Values) ? attempt.Recording
            : new LawRun(law with { Values = one }, Paths).Record();
        return new LawRun(law with { Values = two }, Paths).IsSeenToPartFrom(recording);
    }
}
