namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The margin terms under which the accounts of a file were opened. The loader derives them.</summary>
public sealed record TodayTerms : PartParameters
{
    /// <summary>The default of each term. It is not none, because that is a value of perpetualAddOn.</summary>
    private const double Unset = -1;

    /// <summary>Index of today's marginModel.</summary>
    [Bounds(Unset, 10)]
    [DefaultsToBaseValue("marginModel", AppliesWithData = true, IsHidden = true)]
    public Quantity<Number> BookMarginModel { get; init; } = new(Unset);

    /// <summary>Today's priceRange.</summary>
    [Bounds(Unset, 10)]
    [DefaultsToBaseValue("priceRange", AppliesWithData = true, IsHidden = true)]
    public Quantity<Fraction> BookPriceRange { get; init; } = new(Unset);

    /// <summary>Today's volatilityShock.</summary>
    [Bounds(Unset, 10)]
    [DefaultsToBaseValue("volatilityShock", AppliesWithData = true, IsHidden = true)]
    public Quantity<Fraction> BookVolatilityShock { get; init; } = new(Unset);

    /// <summary>Today's maintenanceFactor.</summary>
    [Bounds(Unset, 10)]
    [DefaultsToBaseValue("maintenanceFactor", AppliesWithData = true, IsHidden = true)]
    public Quantity<Fraction> BookMaintenanceFactor { get; init; } = new(Unset);

    /// <summary>Today's perpetualAddOn, where none is the add-on of today's model.</summary>
    [Bounds(Unset, 10, AllowsNone = true)]
    [DefaultsToBaseValue("perpetualAddOn", AppliesWithData = true, IsHidden = true)]
    public Quantity<Fraction> BookPerpetualAddOn { get; init; } = new(Unset);

    /// <summary>Today's collateralHaircut.</summary>
    [Bounds(Unset, 10)]
    [DefaultsToBaseValue("collateralHaircut", AppliesWithData = true, IsHidden = true)]
    public Quantity<Fraction> BookCollateralHaircut { get; init; } = new(Unset);

    /// <summary>Today's standardInitialMargin.</summary>
    [Bounds(Unset, 10)]
    [DefaultsToBaseValue("standardInitialMargin", AppliesWithData = true, IsHidden = true)]
    public Quantity<Fraction> BookStandardInitialMargin { get; init; } = new(Unset);

    /// <summary>Today's standardMaintenanceMargin.</summary>
    [Bounds(Unset, 10)]
    [DefaultsToBaseValue("standardMaintenanceMargin", AppliesWithData = true, IsHidden = true)]
    public Quantity<Fraction> BookStandardMaintenanceMargin { get; init; } = new(Unset);

    /// <summary>Returns today's terms. Any that is not known is that of the simulated terms.</summary>
    internal OptionMarginParameters Apply(OptionMarginParameters simulated)
    {
        static Quantity<Fraction> Choose(Quantity<Fraction> today, Quantity<Fraction> other) =>
            today < 0 ? other : today;

        return simulated with
        {
            MarginModel = BookMarginModel < 0 ? simulated.MarginModel : (MarginModel)BookMarginModel.Value,
            PriceRange = Choose(BookPriceRange, simulated.PriceRange),
            VolatilityShock = Choose(BookVolatilityShock, simulated.VolatilityShock),
            MaintenanceFactor = Choose(BookMaintenanceFactor, simulated.MaintenanceFactor),
            PerpetualAddOn = Choose(BookPerpetualAddOn, simulated.PerpetualAddOn),
            CollateralHaircut = Choose(BookCollateralHaircut, simulated.CollateralHaircut),
            StandardInitialMargin = Choose(BookStandardInitialMargin, simulated.StandardInitialMargin),
            StandardMaintenanceMargin = Choose(BookStandardMaintenanceMargin, simulated.StandardMaintenanceMargin),
        };
    }
}
