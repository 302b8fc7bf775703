namespace ScenarioGrid.Analysis.Checks;

/// <summary>The outcome of one check in one case. Of several open outcomes, the last in this list decides.</summary>
public enum CaseOutcome
{
    /// <summary>The check was not made.</summary>
    NotChecked,

    /// <summary>The check found nothing against the verdict.</summary>
    Holds,

    /// <summary>The check was made in a tighter case, whose outcome applies.</summary>
    Covered,

    /// <summary>The limits hold only under a condition that is not known to be true.</summary>
    Conditional,

    /// <summary>The scenario cannot show whether the limits hold.</summary>
    NotTested,

    /// <summary>Another simulation of the same case does not confirm the verdict.</summary>
    Undecided,
}
