using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>A measure that follows from a configuration, and is therefore the same on every path.</summary>
/// <param name="Name">The name in campaign files. A subject may follow a dot, as in "openCredit.WETH".</param>
/// <param name="Label">The name for readers, in lower case.</param>
/// <param name="Unit">The unit.</param>
/// <param name="Definition">The definition for readers, including what the figure leaves out.</param>
/// <param name="Compute">
/// Returns the value in base units. It is null if an input is unknown, and infinite if nothing bounds it.
/// </param>
public sealed record ExactFigure(string Name, string Label, UnitInfo Unit, string Definition, Func<double?> Compute)
{
    /// <summary>The name of the figure of <see cref="ForAnnualLoss"/>.</summary>
    public const string AnnualLoss = "annualLoss";

    /// <summary>The name of the figure of <see cref="ForPricedLoss"/>.</summary>
    public const string PricedLoss = "pricedLoss";

    /// <summary>The name of the figure of <see cref="ForQuorumLoss"/>.</summary>
    public const string QuorumLoss = "quorumLoss";

    /// <summary>The smallest value in any configuration, which is 0 for an amount.</summary>
    public double Low { get; init; } = double.NegativeInfinity;

    /// <summary>The largest value in any configuration.</summary>
    public double High { get; init; } = double.PositiveInfinity;

    /// <summary>The advice that ends the error message if a campaign uses the figure while it is unknown.</summary>
    public string Remedy { get; init; } = "state the inputs that it needs";

    /// <summary>The place of the figure in a table by subject, or null to list it with the other figures.</summary>
    public FigureCell? Cell { get; init; }

    /// <summary>True if a limit on all subjects of the figure, such as "failureLoss.*", leaves this one out.</summary>
    public bool IsExemptFromWildcard { get; init; }

    /// <summary>The side of a trade-off to which the figure belongs, or null if it has none.</summary>
    public MeasureGoal? Goal { get; init; } = MeasureGoal.Security;

    /// <summary>The risks that a limit on the figure does not test, in a few words, or null.</summary>
    public string? Caveat { get; init; }

    /// <summary>The advice that a verdict gives if the figure breaches a limit because nothing bounds it.</summary>
    public string? UnboundedRemedy { get; init; }

    /// <summary>The asset of the instance's book whose total failure the figure assumes, or null.</summary>
    public string? FailedAsset { get; init; }

    /// <summary>True for the value of a parameter. A limit on it covers no loss, and tests no change.</summary>
    public bool IsSetting { get; private init; }

    /// <summary>Creates the figure of a numeric parameter of an instance, or returns null if it has none.</summary>
    public static ExactFigure? ForSetting(IWiredInstance owner, string name)
    {
        ArgumentNullException.ThrowIfNull(owner);
        if (owner.Kind.Parameters.FirstOrDefault(known => known.Name == name) is not { Unit: { } unit } parameter)
        {
            return null;
        }

        var label = parameter.Display?.Text ?? DisplayNames.FromIdentifier(name);
        var definition = $"The setting {name}. A limit on it is a rule, and says nothing about losses.";
        return new ExactFigure(name, label, unit, definition, () => owner.FindValue(name))
        {
            IsSetting = true,
            Goal = null,
            Low = parameter.Low,
            High = parameter.AllowsNone ? Quantity.None : parameter.High,
        };
    }

    /// <summary>Creates the sum of rate times amount over some routes.</summary>
    /// <remarks>
    /// It leaves out economic routes that have no rate. It is unknown if any other route lacks its rate or its amount,
    /// or if no route remains.
    /// </remarks>
    public static ExactFigure ForAnnualLoss(Func<IEnumerable<AttackRoute>> getRoutes)
    {
        const string Definition = "The sum of annual rate times amount over the attack routes, at the initial value. "
            + "It ignores a guardian's pause, the scenario's attacks and shocks, and routes that have a price instead "
            + "of a rate.";
        return new ExactFigure(AnnualLoss, "annual loss", Usd.Info, Definition, () => SumAnnualLosses(getRoutes()))
        {
            Low = 0,
            Remedy = "'scenariogrid exposure' shows the route that lacks a rate or an amount",
        };
    }

    /// <summary>Creates the largest amount among the routes that money opens and that are not closed.</summary>
    /// <remarks>It is 0 if there is no such route, and unknown if nothing bounds the amount of one.</remarks>
    public static ExactFigure ForPricedLoss(Func<IEnumerable<AttackRoute>> getRoutes)
    {
        const string Definition = "The most that one attack takes by a route that money opens, if that route pays or "
            + "has no price. It ignores defences and the attacker's budget.";
        double? Compute()
        {
            var amounts = getRoutes().Where(route => route is { IsEconomic: true, IsClosed: false })
                .Select(route => route.MaxAmount).ToList();
            return amounts.Contains(null) ? null : amounts.Max() ?? 0;
        }

        return new ExactFigure(PricedLoss, "loss by an attack that pays", Usd.Info, Definition, Compute)
        {
            Low = 0,
            Remedy = "'scenariogrid exposure' shows the route that lacks an amount; stage its attack instead",
        };
    }

    /// <summary>Creates the amount that a lost quorum takes.</summary>
    /// <param name="compute">Returns the amount in USD, or null if the instance has no quorum.</param>
    public static ExactFigure ForQuorumLoss(Func<double?> compute)
    {
        const string Definition = "The amount that a lost quorum takes in three mean detection times plus the "
            + "response time. It ignores a guardian's pause. If there are signers, it concerns only their quorum.";
        return new ExactFigure(QuorumLoss, "loss after a lost quorum detected late", Usd.Info, Definition, compute)
        {
            Low = 0,
            Remedy = "name the holders of the upgrade keys in 'council'",
        };
    }

    private static double? SumAnnualLosses(IEnumerable<AttackRoute> routes)
    {
        var counted = routes.Where(route => route is not { IsEconomic: true, AnnualRate: null }).ToList();
        var isKnown = counted.Count > 0 && counted.TrueForAll(route => route.AnnualLoss is not null);
        return isKnown ? counted.Sum(route => route.AnnualLoss) : null;
    }
}
