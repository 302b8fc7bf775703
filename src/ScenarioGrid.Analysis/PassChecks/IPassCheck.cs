using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>One check of a cell that meets its limits.</summary>
internal interface IPassCheck
{
    /// <summary>The column of the table that the check fills.</summary>
    PassCheck Check { get; }

    /// <summary>Returns at most one result for each case. A case without a result does not pass.</summary>
    /// <remarks>The caller stops reading once the cell has lost its pass, which saves the remaining work.</remarks>
    IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases);
}
