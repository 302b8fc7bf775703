using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that the limits apply where the stresses occur. See <see cref="CaseCoverage"/>.</summary>
internal sealed class CoverageCheck : IPassCheck
{
    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Coverage;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        var plan = new ScenarioPlan(inspector.Campaign);
        return cases.Select(required => new CaseCoverage(plan, required.Request.Settings).FindGap() is { } gap
            ? required.Withhold(Check, CaseOutcome.NotTested, gap)
            : required.Hold(Check));
    }
}
