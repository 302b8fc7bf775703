using System.Globalization;

namespace ScenarioGrid.Models.Attacks;

/// <summary>Helpers for the attack routes that money opens. An attack's own estimates give their prices.</summary>
internal static class EconomicRoutes
{
    /// <summary>Returns a route whose capital and cost are unknown.</summary>
    public static AttackRoute CreateUnpriced(string name, string needs, double? takes) =>
        new(name, needs, takes, AnnualRate: null) { IsEconomic = true };

    /// <summary>Returns the kind of a built-in attack.</summary>
    public static ComponentKind GetKind<TAttack>()
        where TAttack : Attack =>
        BuiltInComponents.Catalog.Components.Values.First(kind => kind.Type == typeof(TAttack));

    /// <summary>Returns the campaign's attacks of one kind that have an instance in a slot.</summary>
    public static IEnumerable<IWiredInstance> FindStaged<TAttack>(IWiredInstance target, string slot)
        where TAttack : Attack =>
        target.ListSystem().Where(other => other.Kind.Type == typeof(TAttack) && Names(other, slot, target));

    /// <summary>Returns the instances that have an instance in any slot.</summary>
    public static IEnumerable<IWiredInstance> FindReaders(IWiredInstance target) =>
        target.ListSystem().Where(other => other.Kind.Slots.Any(slot => Names(other, slot.Name, target)));

    /// <summary>Returns true if one instance has another in a slot.</summary>
    public static bool Names(IWiredInstance owner, string slot, IWiredInstance target) =>
        owner.GetTargets(slot).Contains(target);

    /// <summary>Returns the change that sets a parameter of an attack to its upper bound.</summary>
    public static (string Parameter, double Value) Maximise(IWiredInstance attack, string parameter) =>
        (parameter, attack.Kind.Parameters[attack.Kind.IndexOf(parameter)].High);

    /// <summary>Starts an attack that may take any time to buy tokens, unless the campaign pins its maxWait.</summary>
    public static Attack? StartPatientBuyer(IWiredInstance attack, params (string Parameter, double Value)[] changes)
    {
        var patient = (Attack?)attack.Start([.. changes, Maximise(attack, "maxWait")]);
        return patient?.PinnedTactics.Contains("maxWait") == true ? (Attack?)attack.Start(changes) : patient;
    }

    /// <summary>Returns a route with one more sentence in its note.</summary>
    public static AttackRoute WithNote(this AttackRoute route, string sentence) =>
        route with { Note = route.Note is null ? sentence : $"{route.Note} {sentence}" };

    /// <summary>Formats a number of tokens, such as "633,636".</summary>
    public static string FormatTokens(double tokens) => tokens.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>Formats a duration in the largest unit of which it has at least two.</summary>
    public static string FormatDuration(double seconds)
    {
        var (unit, length) = seconds switch
        {
            >= 2 * TimeSpan.SecondsPerDay => ("days", TimeSpan.SecondsPerDay),
            >= 2 * TimeSpan.SecondsPerHour => ("h", TimeSpan.SecondsPerHour),
            >= 2 * TimeSpan.SecondsPerMinute => ("min", TimeSpan.SecondsPerMinute),
            _ => ("s", 1L),
        };
        return FormattableString.Invariant($"{seconds / length:0.#} {unit}");
    }
}
