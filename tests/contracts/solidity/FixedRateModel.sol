// SPDX-License-Identifier: MIT
pragma solidity 0.8.27;

/// @notice An interest rate model for Morpho Blue with a constant rate per second, scaled by 1e18.
contract FixedRateModel {
    struct MarketParams {
        address loanToken;
        address collateralToken;
        address oracle;
        address irm;
        uint256 lltv;
    }

    struct Market {
        uint128 totalSupplyAssets;
        uint128 totalSupplyShares;
        uint128 totalBorrowAssets;
        uint128 totalBorrowShares;
        uint128 lastUpdate;
        uint128 fee;
    }

    uint256 private immutable rate;

    constructor(uint256 ratePerSecond) {
        rate = ratePerSecond;
    }

    function borrowRate(MarketParams calldata, Market calldata) external view returns (uint256) {
        return rate;
    }

    function borrowRateView(MarketParams calldata, Market calldata) external view returns (uint256) {
        return rate;
    }
}
