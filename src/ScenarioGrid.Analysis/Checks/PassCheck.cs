namespace ScenarioGrid.Analysis.Checks;

/// <summary>The checks that every pass needs in every required case, in the order in which they are made.</summary>
public enum PassCheck
{
    /// <summary>Every theft or bad debt that a case shows has a limit in that case.</summary>
    Losses,

    /// <summary>Every attack route that takes more than a limit allows is counted or does not pay.</summary>
    Routes,

    /// <summary>Every named case has a limit, and every limited loss is limited where its causes occur.</summary>
    Coverage,

    /// <summary>The scenario lets every attack take effect.</summary>
    Attacks,

    /// <summary>No limit holds merely because synthetic inputs replace the data that its measure needs.</summary>
    Data,

    /// <summary>No limit holds merely because a fund has nothing left to pay.</summary>
    Buffers,

    /// <summary>No limit holds merely because the scenario ends before its losses.</summary>
    Horizon,

    /// <summary>No limit holds merely because a loss shrinks again.</summary>
    Peak,

    /// <summary>The limits hold when the assumed inputs vary.</summary>
    Assumptions,

    /// <summary>A configuration that was chosen among many also passes on fresh paths.</summary>
    Confirmation,

    /// <summary>The verdict is the same at a shorter time step.</summary>
    TimeStep,
}
