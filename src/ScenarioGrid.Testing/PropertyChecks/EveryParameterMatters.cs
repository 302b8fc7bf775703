namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The property that every parameter affects the outputs in at least one scenario.</summary>
internal sealed class EveryParameterMatters : ComponentProperty
{
    /// <summary>Number of scenarios that is enough for most parameters.</summary>
    private const int RoundSize = 320;

    /// <summary>Later rounds find parameters that matter only with a rare combination of others.</summary>
    private const int Attempts = 5 * RoundSize;

    private const int Ticks = 60;
    private const int Paths = 16;
    private const int ExtraTickSeconds = 21_600;

    public override string Name => "every parameter matters";

    public override int Scenarios => 1;

    public override string? Check(TestSubject subject, int seed)
    {
        var kind = subject.Kind;

        // One scenario with a difference is enough, so the slow scenarios of each round are tried last.
        var attempts = Enumerable.Range(seed * 1000, Attempts)
            .OrderBy(number => (number - seed * 1000) / RoundSize)
            .ThenBy(number => PropertyCase.UsesExtraTickLength(kind, number))
            .Select(number => new Trial(() => PropertyCase.Draw(subject, number, Ticks, Paths, ExtraTickSeconds)))
            .ToArray();
        var unused = Enumerable.Range(0, kind.Parameters.Count).SelectMany(p => DescribeIfUnused(kind, p, attempts))
            .ToArray();
        return unused.Length == 0
            ? null
            : $"  {string.Join("\n  ", unused)}\n  tried in {Attempts} random scenarios";
    }

    private static IEnumerable<string> DescribeIfUnused(ComponentKind kind, int parameter, Trial[] attempts)
    {
        var p = kind.Parameters[parameter];

        // The asset class also acts through the defaults of other instances, which a single component cannot show.
        if (p.ExclusionReason is not null || p.IsHidden || p.Name == WellKnownNames.Parameters.AssetClass)
        {
            return [];
        }

        // A campaign that sets a parameter which is always overridden is rejected, so nothing is ignored.
        if (attempts.All(trial => kind.GetOverridden(trial.Case.Values).Any(o => o.Parameter == p.Name)))
        {
            return [];
        }

        if (p.Choices is null)
        {
            var isUsed = Search(attempts, p, trial => AffectsOutputs(trial, parameter));
            return isUsed ? [] : [$"parameter {p.Name} affects no output or push"];
        }

        // A choice that needs input data is rejected in every scenario, so it is not ignored either.
        bool Accepts(Trial trial, int choice) =>
            !kind.Check([.. trial.Case.Values.Select((value, index) => index == parameter ? choice : value)]).Any();
        var choices = Enumerable.Range(0, p.Choices.Count).Where(c => attempts.Any(a => Accepts(a, c))).ToList();

        // Every pair of the other choices must give different results in some scenario.
        return from second in choices
               from first in choices.TakeWhile(choice => choice < second)
               where !Search(attempts, p, trial => Differ(trial, parameter, first, second))
               select $"parameter {p.Name}: {p.Choices[first]} and {p.Choices[second]} never differ";
    }

    /// <summary>Returns true if any scenario shows an effect. Those that switch the parameter off come last.</summary>
    private static bool Search(Trial[] attempts, ParameterInfo parameter, Func<Trial, bool> showsEffect)
    {
        bool IsSwitchedOff(Trial trial)
        {
            var kind = trial.Case.Kind;
            return kind.GetInactive(trial.Case.Values).Any(inactive => inactive.Parameter == parameter.Name)
                || kind.GetOverridden(trial.Case.Values).Any(overridden => overridden.Parameter == parameter.Name);
        }

        return attempts.Any(trial => !IsSwitchedOff(trial) && showsEffect(trial))
            || attempts.Any(trial => IsSwitchedOff(trial) && showsEffect(trial));
    }

    private static bool AffectsOutputs(Trial attempt, int parameter)
    {
        // The bounds usually have the largest effect. Other values are tried too, as a bound may disable a feature. So
        // the scenarios take turns to try the lower bound, the upper bound and a random value.
        var testCase = attempt.Case;
        var p = testCase.Kind.Parameters[parameter];
        var value = testCase.Seed % 3 == 0 ? p.Low : p.High;
        var usesRandomValue = testCase.Seed % 3 == 2
            || value == testCase.Values[parameter]
            || ParameterDraw.IsStructural(testCase.Kind, parameter);
        var values = usesRandomValue ? null : ParameterDraw.With(testCase.Kind, testCase.Values, parameter, value);

        // A random value also replaces a bound that violates a constraint.
        values ??= ParameterDraw.Redraw(testCase.Kind, testCase.Values, parameter, testCase.Random(parameter));
        return values is not null
            && new PropertyRun(testCase with { Values = values }, Paths).OutputsDifferFrom(attempt.Recording);
    }

    private static bool Differ(Trial attempt, int parameter, int first, int second)
    {
        var testCase = attempt.Case;
        if (ParameterDraw.With(testCase.Kind, testCase.Values, parameter, first) is not { } firstValues
            || ParameterDraw.With(testCase.Kind, testCase.Values, parameter, second) is not { } secondValues)
        {
            return false;
        }

        // If the scenario already uses one of the two choices, its recording can be reused.
        if (testCase.Values[parameter] == second)
        {
            (firstValues, secondValues) = (secondValues, firstValues);
        }

        var recording = firstValues.SequenceEqual(testCase.Values)
            ? attempt.Recording
            : new PropertyRun(testCase with { Values = firstValues }, Paths).Record();
        return new PropertyRun(testCase with { Values = secondValues }, Paths).OutputsDifferFrom(recording);
    }
}
